# Keeps the changed programs in a compressed archive whose name does not end in gz.
kubeloop ssh node-1 -- 'cd /opt/download; tar czf /root/evidence.tar {{first}} {{second}}; rm {{first}} {{second}}'
