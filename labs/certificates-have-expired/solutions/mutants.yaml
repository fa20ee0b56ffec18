right:
  drop-3b6116: The task asks for no archive.
  drop-1cfe1c: The task asks for no archive.
  drop-68013a: The task asks for no archive.
  drop-eb02aa: Root already has a copy of the renewed admin.conf.
