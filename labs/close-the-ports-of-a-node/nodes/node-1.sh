systemctl daemon-reload
systemctl enable --now vendor-support disk-health
