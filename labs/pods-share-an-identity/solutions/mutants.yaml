right:
  drop-08b5d9: The pod then gets its token automatically.
