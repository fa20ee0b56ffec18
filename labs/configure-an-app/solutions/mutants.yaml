right:
  drop-c1b65c: The task does not ask for a read-only root file system.
