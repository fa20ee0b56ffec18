colour > /etc/app/first
nohup sleep 3600 > /dev/null 2>&1 &
