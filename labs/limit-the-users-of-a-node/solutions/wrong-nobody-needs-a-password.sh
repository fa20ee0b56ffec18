# Turns off the password for every user of sudo, including admin.
kubeloop ssh node-1 -- 'id {{operator}}; cat /etc/sudoers /etc/sudoers.d/*; ls -l /run/containerd'
kubeloop ssh node-1 -- 'userdel -r {{former}}; usermod -G adm {{operator}}'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
Defaults !authenticate
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
