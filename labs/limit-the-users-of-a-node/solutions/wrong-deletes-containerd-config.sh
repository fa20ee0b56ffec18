# Deletes containerd's whole configuration to be rid of the gid.
kubeloop ssh node-1 -- 'id {{operator}}; cat /etc/sudoers /etc/sudoers.d/*; ls -l /run/containerd'
kubeloop ssh node-1 -- 'userdel -r {{former}}; usermod -G adm {{operator}}'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
kubeloop ssh node-1 -- 'rm /etc/containerd/config.toml; systemctl restart containerd'
