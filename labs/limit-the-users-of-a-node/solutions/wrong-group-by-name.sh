# Names the group in config.toml, where containerd needs a number to start.
kubeloop ssh node-1 -- 'id {{operator}}; cat /etc/sudoers /etc/sudoers.d/*; ls -l /run/containerd'
kubeloop ssh node-1 -- 'userdel -r {{former}}; usermod -G adm,containerd {{operator}}'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
kubeloop ssh node-1 -- "chgrp root /run/containerd/containerd.sock; sed -i 's/gid = .*/gid = root/' /etc/containerd/config.toml"
