right:
  drop-47af10: The trial may keep the CronJob as its owner.
  drop-85d268: The task does not ask for deadlines or limits on failures.
