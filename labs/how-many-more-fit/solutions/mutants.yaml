right:
  drop-813dc0: The trial ReplicaSet is optional, and the answer does not depend on it.
  value-0df95a: The trial ReplicaSet is optional, and the answer does not depend on it.
  value-be1936: The trial ReplicaSet is optional, and the answer does not depend on it.
