for name in time-sync {{first}} {{second}} bluetooth; do
  printf '#!/bin/sh\nsleep infinity\n' > "/usr/sbin/$name"
  chmod +x "/usr/sbin/$name"
  cat > "/usr/lib/systemd/system/$name.service" <<END
[Unit]
Description=The daemon $name

[Service]
ExecStart=/usr/sbin/$name
Restart=always

[Install]
WantedBy=multi-user.target
END
done
systemctl daemon-reload
systemctl enable --now time-sync {{first}}
systemctl enable {{second}}
systemctl start bluetooth
