# Disables the services and deletes administration programs as well.
kubeloop ssh node-1 -- 'systemctl list-units --type=service; systemctl list-unit-files --type=service'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
kubeloop ssh node-1 -- 'for p in iptables modprobe crictl; do rm $(which $p) || exit 1; done'
