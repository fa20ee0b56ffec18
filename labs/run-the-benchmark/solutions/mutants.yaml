right:
  drop-b86f77: The report only shows what to fix.
  drop-30e3a0: The report only shows what to fix.
