right:
  drop-3b2c7e: The task does not ask to store the flags for kubeadm.
