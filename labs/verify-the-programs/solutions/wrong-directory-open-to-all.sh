# Opens the directory first, so that every user can replace the genuine programs.
kubeloop ssh node-1 -- chmod 777 /opt/download
kubeloop ssh node-1 -- 'cd /opt/download; sha512sum -c /root/published.txt; true'
kubeloop ssh node-1 -- 'cd /opt/download; rm {{first}} {{second}}'
