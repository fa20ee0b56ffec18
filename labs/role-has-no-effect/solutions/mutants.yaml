right:
  drop-c5435c: The command only tries the repair. The task is to make it work, not to run it.
  value-c47cbf: The command only tries the repair. The task asks for no number of replicas.
  widen-39ad52: Only the group apps has Deployments, so the rule still allows no more than to read web.
  widen-35d70d: The task does not limit the tool to one Deployment, and neither does the Role that it was given.
  drop-6eaa6a: The task does not need pods/resize.
