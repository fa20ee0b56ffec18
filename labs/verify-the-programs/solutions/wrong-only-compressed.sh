# Compresses the changed programs instead of deleting them.
kubeloop ssh node-1 -- 'cd /opt/download; gzip {{first}} {{second}}'
