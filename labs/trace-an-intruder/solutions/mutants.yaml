right:
  drop-22eab6: The task needs no pod for tests.
  value-d9c573: The pod for tests may be in any namespace.
  value-a86441: The pod for tests may have any name.
  value-2fedb2: The Deployment is only a test, and may run in any namespace.
  drop-229492: The task does not ask to remove a test Deployment, and the existing ones are unchanged.
  widen-e7cfb1: The cluster has no IPv6 addresses.
