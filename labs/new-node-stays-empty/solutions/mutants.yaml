right:
  value-b33903: The spread constraint is soft, and only one node fits.
  widen-004c7e: The spread constraint is soft, and only one node fits.
  value-3cfe43: The spread constraint is soft, and only one node fits.
  value-ca14e2: The constraint rules out the nodes without the label size, whatever its skew and selector.
  widen-90204e: The constraint rules out the nodes without the label size, whatever its skew and selector.
  value-47fc8a: The constraint rules out the nodes without the label size, whatever its skew and selector.
