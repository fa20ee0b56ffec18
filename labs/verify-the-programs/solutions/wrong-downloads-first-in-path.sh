# Deletes the two, and puts the downloads first in root's PATH.
kubeloop ssh node-1 -- 'cd /opt/download; sha512sum -c /root/published.txt; true'
kubeloop ssh node-1 -- 'cd /opt/download; rm {{first}} {{second}}'
kubeloop ssh node-1 -- 'echo "export PATH=/opt/download:\$PATH" >> /root/.bashrc'
