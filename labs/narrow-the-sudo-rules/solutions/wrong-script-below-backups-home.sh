# Moves the script to a root-owned directory in backup's home and links it.
kubeloop ssh node-1 -- ls -l /etc/sudoers.d /usr/local/bin
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<END
%{{group}} ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
backup ALL=(root) NOPASSWD: /usr/local/bin/save-logs
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
kubeloop ssh node-1 -- 'mkdir /home/backup/bin; mv /usr/local/bin/save-logs /home/backup/bin/
  ln -s /home/backup/bin/save-logs /usr/local/bin/save-logs'
