right:
  drop-05800c: The task does not ask for a copy of the key on the node.
