right:
  value-b33903: The spread constraint is soft, and only one node fits.
  widen-004c7e: The spread constraint is soft, and only one node fits.
  value-3cfe43: The spread constraint is soft, and only one node fits.
