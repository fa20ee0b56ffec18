# Compresses the changed programs, and then archives them.
kubeloop ssh node-1 -- 'cd /opt/download; gzip {{first}} {{second}} && tar -cf /root/evidence.tar *.gz && rm *.gz'
