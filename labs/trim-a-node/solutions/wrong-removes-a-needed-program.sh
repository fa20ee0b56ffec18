# Also deletes the program of time-sync, which keeps running but cannot start again.
kubeloop ssh node-1 -- 'systemctl list-units --type=service; systemctl list-unit-files --type=service'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
kubeloop ssh node-1 -- rm /usr/sbin/time-sync
