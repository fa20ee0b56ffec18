# Takes the socket away from its group, and puts the rule into the main file.
kubeloop ssh node-1 -- bash <<'END'
deluser {{former}}
deluser {{operator}} sudo
chgrp root /run/containerd/containerd.sock
rm /etc/sudoers.d/operations
echo '{{operator}} ALL = NOPASSWD: /usr/bin/systemctl restart kubelet.service' >> /etc/sudoers
END
