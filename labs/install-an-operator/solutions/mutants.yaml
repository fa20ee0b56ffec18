right:
  drop-280b90: The vendor's labels are right too.
