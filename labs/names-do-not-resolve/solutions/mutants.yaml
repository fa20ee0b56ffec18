right:
  drop-8430d7: The pods of CoreDNS have both labels, so either one selects them.
  drop-cbd574: The pods of CoreDNS have both labels, so either one selects them.
  drop-b14650: The further names are optional.
  drop-bc3d45: The further names are optional.
