right:
  drop-de326b: This is the first attempt, which the script deletes.
  value-dba63e: This is the first attempt, which the script deletes.
  drop-117991: The task needs no default class.
  value-de502e: A default class of 0 is below the new class too.
  drop-883398: The pod of the rollout still preempts a pod of batch.
  value-a4ab89: The pod of the rollout still preempts a pod of batch.
  value-d08923: Any priority above that of batch works.
