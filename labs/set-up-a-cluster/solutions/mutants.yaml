right:
  value-cf771c: The host bits of a CIDR are ignored, so it is the same range.
  value-368d1c: The host bits of a CIDR are ignored, so it is the same range.
  restart-ee5c45: systemd loads a new unit when it is first used, so no daemon-reload is needed.
  restart-5dcbfb: The drop-in is only needed at boot, which loads it.
  restart-7280b9: The drop-in is only needed at boot, which loads it.
