right:
  drop-b959ab: The test pod is no part of the repair.
  value-d5bb81: The test pod is no part of the repair.
  value-a89614: The test pod is no part of the repair.
  drop-63ae15: The test pod is no part of the repair.
  value-8d84ca: The test pod is no part of the repair.
  value-52a712: The test pod is no part of the repair.
