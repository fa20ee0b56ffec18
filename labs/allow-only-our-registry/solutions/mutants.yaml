right:
  drop-f0261c: The draft has no binding, so the solution is also right without it.
