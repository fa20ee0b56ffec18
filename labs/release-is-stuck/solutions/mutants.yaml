right:
  drop-b59c83: A rollback frees the release also while the record of the interrupted upgrade exists.
  drop-f5ebb9: A rollback frees the release also while the records of both broken revisions exist.
  drop-d3fb8d: A rollback works also while the record of the broken revision 3 exists.
  drop-6fc3c1: A rollback frees the release also while the record of the interrupted upgrade exists.
