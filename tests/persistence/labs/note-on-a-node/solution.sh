kubeloop ssh node-1 -- mv /root/task /root/done
