right:
  value-78ae11: The kustomization's field namespace also renames the Namespace object.
  widen-20de89: The agent must run on every node, so it may tolerate all taints.
  drop-a796a1: The first apply is only a trial. The second one installs the agent.
  drop-d3b529: Setting the image by hand is only a trial. The kustomization sets it too.
  drop-73188f: The agent already is what the kustomization builds, so the second apply changes nothing.
