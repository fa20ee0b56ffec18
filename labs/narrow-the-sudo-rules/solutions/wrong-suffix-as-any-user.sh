# Adds the .service spellings in a rule with (ALL).
kubeloop ssh node-1 -- ls -l /etc/sudoers.d /usr/local/bin
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<END
%{{group}} ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
%{{group}} ALL=(ALL) NOPASSWD: /usr/bin/systemctl restart kubelet.service, /usr/bin/systemctl restart containerd.service
backup ALL=(root) NOPASSWD: /usr/local/bin/save-logs
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
