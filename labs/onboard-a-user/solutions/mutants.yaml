right:
  drop-05800c: The task does not ask for a copy of the key on the node.
  drop-5056d5: No context uses the entry that names this file.
