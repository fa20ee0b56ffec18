right:
  value-2f59fb: The task is about the host, which is served as asked whatever the name of its Ingress.
  drop-95b4c3: The task needs neither annotation.
  value-aa4f25: The task needs neither annotation.
  value-2cd29e: The task needs neither annotation.
