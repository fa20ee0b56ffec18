right:
  drop-c84396: The leftover policy selects no pod, and is no part of the repair.
  value-264bda: The leftover policy selects no pod, and is no part of the repair.
  widen-4f7717: The leftover policy selects no pod, and is no part of the repair.
  value-431587: The leftover policy selects no pod, and is no part of the repair.
  drop-76930f: Without an egress rule, egress stays open.
  drop-d17d74: Without an egress rule, egress stays open.
  widen-102db4: The cluster has no IPv6 addresses.
