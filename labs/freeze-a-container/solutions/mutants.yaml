right:
  drop-222087: The task needs no sidecar.
  drop-2a7735: The task needs no sidecar.
  drop-7ede59: The sidecar shares no files with the server, so its own may be writable.
  value-7edfd0: The sidecar shares no files with the server, so its own may be writable.
