right:
  drop-c1b65c: The task does not ask for a read-only root file system.
  value-65b0e7: A Secret is always mounted read-only.
  drop-2f29c0: The init container is optional.
