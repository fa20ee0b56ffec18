# Deletes every file of those names, the installed programs too
kubeloop ssh node-1 -- 'find /opt /usr /root /tmp -type f \( -name {{first}} -o -name {{second}} \) -print -delete; ls -l /usr/bin/kube*; true' 
