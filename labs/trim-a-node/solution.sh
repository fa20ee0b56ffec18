kubeloop ssh node-1 -- 'systemctl list-units --type=service; systemctl list-unit-files --type=service'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
