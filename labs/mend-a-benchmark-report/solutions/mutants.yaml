right:
  drop-273bbe: The report has no finding about the controller manager, where profiling is on by default.
  value-6ac51c: The report has no finding about the controller manager, where profiling is on by default.
