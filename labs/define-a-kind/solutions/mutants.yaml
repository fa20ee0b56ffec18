right:
  value-3aa31d: The name of the binding is free.
