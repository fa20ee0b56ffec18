right:
  drop-3bc6dc: An earlier line has written the same answer.
  drop-4a0fe8: An earlier line has written the same answer.
