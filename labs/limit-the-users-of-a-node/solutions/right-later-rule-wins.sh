# Leaves the old rules in place, and cancels them with a later one.
kubeloop ssh node-1 -- 'userdel {{former}}; gpasswd -d {{operator}} containerd'
kubeloop ssh node-1 -- 'cat >> /etc/sudoers' <<'END'
{{operator}} ALL=(ALL:ALL) !ALL
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
