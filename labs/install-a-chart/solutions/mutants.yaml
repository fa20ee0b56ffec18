right:
  drop-1da73b: The trap only ends the port-forward afterwards.
  drop-7ff74c: The test only ends the wait if the port-forward has failed.
