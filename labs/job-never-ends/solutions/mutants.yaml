right:
  drop-b3b4bc: The task neither asks for a time limit nor forbids one.
  value-c46643: The sidecar is stopped only after main has ended, and the task sets no grace period.
  value-a0f723: 0 means the default of 10 seconds, so main only starts later.
  value-218b0f: 0 means the default of 3 failures, and the file exists before that.
  drop-7208b7: The finished pod may stay.
