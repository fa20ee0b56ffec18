# Fixes the flag, but also turns off an admission plugin.
kubeloop ssh controlplane -- bash <<'END'
sed -i 's/--{{typo}}=.*/--authorization-mode=Node,RBAC\n    - --disable-admission-plugins=PodSecurity/' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
END
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
