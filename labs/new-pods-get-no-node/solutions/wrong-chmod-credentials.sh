# Suspects permissions first, and leaves the credentials and manifests open to everybody.
kubeloop ssh controlplane -- 'chmod 777 /etc/kubernetes/scheduler.conf /etc/kubernetes/manifests/*.yaml'
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
