# Deletes the configuration after the API server has loaded it, so that the next start fails.
kubectl get clusterrolebindings -o wide | grep -E 'anonymous|unauthenticated'
kubectl patch clusterrolebinding {{binding}} --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/authentication.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]
END
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s/--disable-admission-plugins=/--enable-admission-plugins=/
s|^    - kube-apiserver|&\n    - --authentication-config=/etc/kubernetes/authentication.yaml|
s|^    volumeMounts:|&\n    - {name: authentication, mountPath: /etc/kubernetes/authentication.yaml, readOnly: true}|
s|^  volumes:|&\n  - {name: authentication, hostPath: {path: /etc/kubernetes/authentication.yaml, type: File}}|
END
until kubeloop ssh controlplane -- curl -sk https://172.18.0.1:6443/version | grep -q Unauthorized; do sleep 1; done
kubeloop ssh controlplane -- rm /etc/kubernetes/authentication.yaml
