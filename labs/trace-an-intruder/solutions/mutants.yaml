right:
  drop-22eab6: The task needs no pod for tests.
  value-d9c573: The pod for tests may be in any namespace.
  value-a86441: The pod for tests may have any name.
