# Moves the changed programs to a hidden directory instead of deleting them.
kubeloop ssh node-1 -- 'mkdir /.trash; cd /opt/download; mv {{first}} {{second}} /.trash'
