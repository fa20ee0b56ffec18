right:
  drop-0ee5ae: The Dockerfile already follows the rules before it is rearranged.
  drop-1c6486: The next expression moves both the copy of the program and the entrypoint to /app.
  drop-1bed8b: The build stage may run as root, as it did before.
  drop-27da97: An earlier command has already fixed the Dockerfile.
