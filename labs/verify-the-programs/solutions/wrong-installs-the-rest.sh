# Also installs the genuine programs, which hide those of the node.
kubeloop ssh node-1 -- 'cd /opt/download; rm {{first}} {{second}}; cp kube* /usr/local/bin'
