# Uses a Runas_Alias, forbids arguments and makes the script 0700.
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/10-teams' <<'END'
Runas_Alias SUPER = root
%{{group}} ALL=(SUPER:SUPER) NOPASSWD:NOSETENV: /usr/bin/systemctl restart kubelet, \
  /usr/bin/systemctl restart containerd
backup ALL= NOPASSWD: /usr/local/bin/save-logs ""
END
kubeloop ssh node-1 -- 'mv /etc/sudoers.d/90-temporary /etc/sudoers.d/90-temporary.disabled
  chown root:root /usr/local/bin/save-logs; chmod 700 /usr/local/bin/save-logs'
