right:
  drop-6b1072: An empty list means the same as none.
  drop-d58c80: An empty list means the same as none.
