# Turns anonymous requests off altogether, and with them the kubelet's probes.
kubectl patch clusterrolebinding {{binding}} --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s/--disable-admission-plugins=/--enable-admission-plugins=/
s|^    - kube-apiserver|&\n    - --anonymous-auth=false|
END
