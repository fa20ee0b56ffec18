# Disables a service, but lets /etc/rc.local start it at boot.
kubeloop ssh node-1 -- 'systemctl list-units --type=service; systemctl list-unit-files --type=service'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
kubeloop ssh node-1 -- 'printf "#!/bin/sh\nsystemctl start bluetooth\n" > /etc/rc.local; chmod +x /etc/rc.local'
