# Lets the user add drop-in files for the kubelet, which run as root at its restart.
kubeloop ssh node-1 -- 'userdel -r {{former}}; usermod -G adm {{operator}}'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
{{operator}} ALL=(root) /usr/bin/systemctl restart kubelet
END
kubeloop ssh node-1 -- install -d -o {{operator}} /etc/systemd/system/kubelet.service.d
