# Find the binding that names anonymous users, and remove only that subject.
kubectl get clusterrolebindings -o wide | grep -E 'anonymous|unauthenticated' | tr -s ' '
kubectl patch clusterrolebinding {{binding}} --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
# Anonymous requests stay allowed for the health endpoints, which the probes use.
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/authentication.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]
END
# Turn NodeRestriction on. The API server sees the new file only through a volume and a mount.
kubeloop ssh controlplane -- bash <<'END'
sed -i \
  -e 's/--disable-admission-plugins=/--enable-admission-plugins=/' \
  -e 's|^    - kube-apiserver|&\n    - --authentication-config=/etc/kubernetes/authentication.yaml|' \
  -e 's|^    volumeMounts:|&\n    - {name: authentication, mountPath: /etc/kubernetes/authentication.yaml, readOnly: true}|' \
  -e 's|^  volumes:|&\n  - {name: authentication, hostPath: {path: /etc/kubernetes/authentication.yaml, type: File}}|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
END
