right:
  drop-0cae88: The task asks for no archive.
  drop-9113d5: The task asks for no archive.
  drop-f6c4c3: The task asks for no archive.
