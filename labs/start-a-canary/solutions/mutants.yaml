right:
  value-d5ed33: The quota holds the first canary pod back until there is room, and the last command sets the replicas.
  drop-f115a7: The quota then refuses only the test pod, which is no part of the task.
  drop-85dc31: The test pod is no part of the task.
  value-520cea: The test pod is no part of the task.
  value-c7696a: The test pod is no part of the task.
  value-19c5d7: The test pod is no part of the task.
