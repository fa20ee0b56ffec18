right:
  drop-47af10: The trial may keep the CronJob as its owner.
