right:
  drop-458f36: The task neither asks for a label on the Deployment nor forbids one.
  drop-995d7b: The task leaves the strategy free.
  value-b1ef39: The task leaves the strategy free.
  value-a90c07: The task leaves free how many pods a policy adds at a time.
  drop-e5de4d: The task leaves the policies for adding pods free.
  value-88253b: The task leaves free how many pods a policy adds at a time.
