right:
  value-314f78: >-
    One of the two pods may still be unavailable, so the rollout proceeds even if the extra pod finds no room.
  drop-3c6c63: The task asks for no PDB, and a PDB does not affect a rollout.
  value-c70764: The task asks for no PDB, and a PDB does not affect a rollout.
  value-94e4ac: The task asks for no PDB, and a PDB does not affect a rollout.
  value-f783f8: The task asks for no PDB, and a PDB does not affect a rollout.
