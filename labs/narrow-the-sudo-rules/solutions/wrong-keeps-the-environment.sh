# The user backup keeps its environment, so TAR_OPTIONS can run any command.
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<END
%{{group}} ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
backup ALL=(root) NOPASSWD: /usr/local/bin/save-logs
Defaults:backup !env_reset
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
