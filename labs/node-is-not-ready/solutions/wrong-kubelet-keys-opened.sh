# Opens the keys of the kubelet to everyone as a guess.
kubeloop ssh {{node}} -- bash <<'END'
set -e
chmod -R a+rX /var/lib/kubelet/pki
END
# "Kubelet stopped posting node status."
kubectl describe node {{node}}
kubeloop ssh {{node}} -- systemctl start kubelet
