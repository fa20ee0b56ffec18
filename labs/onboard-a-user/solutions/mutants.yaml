right:
  drop-05800c: The task does not ask for a copy of the key on the node.
  drop-5056d5: No context uses the entry that names this file.
  drop-049985: No context uses the second entry.
  drop-0b35bd: No context uses the second entry.
