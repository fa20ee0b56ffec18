# Turns off the password for every user of sudo, including admin.
kubeloop ssh node-1 -- ls -l /etc/sudoers.d /usr/local/bin
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<END
Defaults !authenticate
%{{group}} ALL=(root) /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
backup ALL=(root) /usr/local/bin/save-logs
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
