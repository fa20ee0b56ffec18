# Keeps the old rules, and overrides them in a file that is read last.
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/99-audit' <<'END'
%{{group}} ALL=(root) NOPASSWD: !ALL, /usr/bin/systemctl restart kubelet, /usr/bin/systemctl restart containerd
END
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
