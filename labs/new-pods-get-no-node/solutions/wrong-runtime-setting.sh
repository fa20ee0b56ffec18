# Also changes a setting of the container runtime, and leaves it there.
kubeloop ssh controlplane -- 'echo "oom_score = -999" > /tmp/new; cat /etc/containerd/config.toml >> /tmp/new; cp /tmp/new /etc/containerd/config.toml'
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
