right:
  drop-f0261c: The draft has no binding, so the solution is also right without it.
  drop-5b6740: The task leaves the check of ephemeral containers optional.
