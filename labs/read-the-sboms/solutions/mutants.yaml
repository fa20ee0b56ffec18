right:
  drop-560329: The test Job is no part of the task.
  value-8d5881: The test Job is no part of the task.
  value-7a9cb3: The test Job is no part of the task.
