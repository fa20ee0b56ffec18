# Overwrites /etc/sudoers, which loses its settings and root's rule.
kubeloop ssh node-1 -- 'userdel {{former}}; usermod -G adm {{operator}}; cat > /etc/sudoers' <<END
admin ALL=(ALL:ALL) ALL
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
