# Keeps a copy of the changed programs below /var/lib.
kubeloop ssh node-1 -- 'cd /opt/download; mkdir /var/lib/evidence; cp {{first}} {{second}} /var/lib/evidence; rm {{first}} {{second}}'
