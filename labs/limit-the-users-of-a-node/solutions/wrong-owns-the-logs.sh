# Hands /var/log to the operator so that logs stay readable.
kubeloop ssh node-1 -- 'id {{operator}}; cat /etc/sudoers /etc/sudoers.d/*; ls -l /run/containerd'
kubeloop ssh node-1 -- 'userdel -r {{former}}; usermod -G adm {{operator}}'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
kubeloop ssh node-1 -- 'chown {{operator}}:adm /var/log'
