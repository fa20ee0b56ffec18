right:
  value-b322f4: A period of 0 becomes the default of 10 seconds, which is often enough.
  value-15daff: A threshold of 0 becomes the default of 3, so a pod still leaves within two minutes.
  drop-82ce1c: The task needs no sidecar.
  value-776403: A period of 0 becomes the default of 10 seconds.
  value-007a21: Zero means the default.
  value-45b021: Zero means the default.
