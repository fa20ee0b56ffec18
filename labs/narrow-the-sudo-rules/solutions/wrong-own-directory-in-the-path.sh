# Puts a directory of backup first in its PATH, so that backup can supply its own tar.
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<END
%{{group}} ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
Defaults:backup secure_path="/home/backup/bin:/usr/bin"
backup ALL=(root) NOPASSWD: /usr/local/bin/save-logs
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
