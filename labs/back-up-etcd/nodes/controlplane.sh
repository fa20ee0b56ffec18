mkdir -p /opt/backup
