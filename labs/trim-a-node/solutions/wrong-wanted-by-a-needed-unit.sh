# Disables a service, but lets time-sync start it at boot.
kubeloop ssh node-1 -- 'systemctl list-units --type=service; systemctl list-unit-files --type=service'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
kubeloop ssh node-1 -- "sed -i '/^Description/a Wants={{first}}.service' /usr/lib/systemd/system/time-sync.service; systemctl daemon-reload"
