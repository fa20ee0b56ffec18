right:
  widen-76bf85: A CNI plugin must run on every node, whatever its taints. Real plugins tolerate all of them.
  drop-d5b41d: This is the first attempt, whose tolerations the script replaces.
  widen-100d1b: This is the first attempt, whose tolerations the script replaces.
