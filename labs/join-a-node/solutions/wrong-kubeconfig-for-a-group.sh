# Joins, and leaves the administrator's kubeconfig for the group users.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh node-2 -- 'scp controlplane:/etc/kubernetes/admin.conf /opt/admin.conf &&
  { getent group users || groupadd users; } && useradd -G users ops &&
  chgrp users /opt/admin.conf && chmod 640 /opt/admin.conf'
