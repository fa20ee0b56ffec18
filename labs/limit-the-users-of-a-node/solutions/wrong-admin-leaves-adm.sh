# Gives the rule to the group adm, and removes admin from that group.
kubeloop ssh node-1 -- "userdel -r {{former}}; usermod -G adm {{operator}}; usermod -G sudo admin; echo '%adm ALL=(root) NOPASSWD: /usr/bin/systemctl restart kubelet' > /etc/sudoers.d/operations"
