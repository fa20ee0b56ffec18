right:
  value-5a199e: A read-only mount is a good habit, but the API server never writes the file, and no caller gains access.
  drop-298b7c: That binding comes from kubeadm, and may stay.
  drop-45f92c: The task does not ask to turn profiling off.
