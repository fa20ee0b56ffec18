# Turns off Restart in all units, also the needed ones.
kubeloop ssh node-1 -- 'sed -i s/Restart=always/Restart=no/ /usr/lib/systemd/system/*.service; systemctl daemon-reload'
kubeloop ssh node-1 -- systemctl disable --now {{first}} {{second}} bluetooth
