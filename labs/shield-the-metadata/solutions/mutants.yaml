right:
  drop-47e6a7: A policy without the type Ingress allows all incoming connections too.
