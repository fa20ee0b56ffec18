touch /root/task
