right:
  restart-9710a6: The task allows a restart of the Deployment, but does not ask for one.
