# First tries a flag on the controller manager, and leaves it there.
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i s/leader-elect=true/leader-elect=false/ kube-controller-manager.yaml
sed -i 's/- {{typo}}$/- kube-scheduler/' kube-scheduler.yaml
END
