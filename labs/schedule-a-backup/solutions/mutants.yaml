right:
  drop-47af10: The trial may keep the CronJob as its owner.
  drop-85d268: The task does not ask for deadlines or limits on failures.
  drop-409e5b: The first command prints the word too.
