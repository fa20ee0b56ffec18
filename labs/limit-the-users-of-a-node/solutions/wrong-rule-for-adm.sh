# Gives the passwordless restart to the whole group adm.
kubeloop ssh node-1 -- 'id {{operator}}; cat /etc/sudoers /etc/sudoers.d/*; ls -l /run/containerd'
kubeloop ssh node-1 -- 'userdel -r {{former}}; usermod -G adm {{operator}}'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
%adm ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet
END
