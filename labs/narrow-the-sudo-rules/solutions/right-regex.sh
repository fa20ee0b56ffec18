# An anchored regular expression (sudo 1.9.10 and later).
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<'END'
%{{group}} ALL=(root) NOPASSWD: /usr/bin/systemctl ^restart (kubelet|containerd)$
backup ALL=(root) NOPASSWD: /usr/local/bin/save-logs
END
kubeloop ssh node-1 -- rm /etc/sudoers.d/90-temporary
kubeloop ssh node-1 -- chown root /usr/local/bin/save-logs
