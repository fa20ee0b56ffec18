# Also removes the unit file of time-sync, which keeps running until the reboot.
kubeloop ssh node-1 -- 'systemctl list-units --type=service; systemctl list-unit-files --type=service'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
kubeloop ssh node-1 -- rm /usr/lib/systemd/system/time-sync.service
