right:
  drop-0b2102: The task allows a further init container, but does not need one.
  value-1c2f38: The task names no image for a further init container.
