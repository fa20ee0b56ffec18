right:
  drop-086c96: The socket belongs to root after the restart, so the group gives nothing.
  restart-37ef77: The socket's group is deleted, so nobody is in it.
