right:
  drop-b959ab: The test pod is no part of the repair.
  value-d5bb81: The test pod is no part of the repair.
  value-a89614: The test pod is no part of the repair.
