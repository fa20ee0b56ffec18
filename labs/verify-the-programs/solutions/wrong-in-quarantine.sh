# Moves the changed programs to a new directory instead of deleting them.
kubeloop ssh node-1 -- 'mkdir /var/quarantine; cd /opt/download; mv {{first}} {{second}} /var/quarantine'
