# The first provider encrypts new writes. identity must follow it, or the old Secrets cannot be read.
kubeloop ssh controlplane -- bash <<'END'
mkdir -m 700 /etc/kubernetes/encryption
cat > /etc/kubernetes/encryption/keys.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: first, secret: "$(head -c 32 /dev/urandom | base64)"}]}
  - identity: {}
EOF
END
# The API server needs the flag, a volume and a mount.
kubeloop ssh controlplane -- bash <<'END'
sed -i \
  -e 's|^    - kube-apiserver|&\n    - --encryption-provider-config=/etc/kubernetes/encryption/keys.yaml|' \
  -e 's|^    volumeMounts:|&\n    - {name: encryption, mountPath: /etc/kubernetes/encryption, readOnly: true}|' \
  -e 's|^  volumes:|&\n  - {name: encryption, hostPath: {path: /etc/kubernetes/encryption, type: Directory}}|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
END
# Wait for the new API server.
until kubectl -n kube-system get pods -l component=kube-apiserver -o yaml | grep encryption-provider; do sleep 0.5; done
# Existing Secrets stay in plain text until they are written again.
kubectl get secrets -A -o json | kubectl replace -f -
