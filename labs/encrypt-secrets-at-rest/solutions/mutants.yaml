right:
  value-7b0208: >-
    A read-only mount is a good habit, but the API server never writes the file, and no other user gains access.
outOfScope:
  drop-a2930c: The key file should be private, but the task asks only about what etcd holds.
