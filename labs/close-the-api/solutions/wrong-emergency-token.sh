# Adds a static token in system:masters, for fear of being locked out.
kubeloop ssh controlplane -- 'echo not-a-real-token,rescue,1,system:masters > /etc/kubernetes/pki/tokens.csv
  chmod 600 /etc/kubernetes/pki/tokens.csv'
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
s|^    - kube-apiserver|&\n    - --token-auth-file=/etc/kubernetes/pki/tokens.csv|
s|^    - kube-apiserver|&\n    - --authentication-config=/etc/kubernetes/authentication.yaml|
s|^    volumeMounts:|&\n    - {name: authentication, mountPath: /etc/kubernetes/authentication.yaml, readOnly: true}|
s|^  volumes:|&\n  - {name: authentication, hostPath: {path: /etc/kubernetes/authentication.yaml, type: File}}|
END
