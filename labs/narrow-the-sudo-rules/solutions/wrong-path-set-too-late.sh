# Moves the fixed PATH from sudoers to the end of the script, after tar.
# On the node, `sudo -l -U USER` lists what a user may run.
kubeloop ssh node-1 -- ls -l /etc/sudoers.d /usr/local/bin
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<END
%{{group}} ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
backup ALL=(root) NOPASSWD: /usr/local/bin/save-logs
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
kubeloop ssh node-1 -- "$(cat <<'EOS'
set -e
sed -i /secure_path/d /etc/sudoers; echo 'export PATH=/usr/bin:/bin' >> /usr/local/bin/save-logs
EOS
)"
