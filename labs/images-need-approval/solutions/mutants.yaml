right:
  drop-606b12: The kubeconfig still names the file of the same CA.
