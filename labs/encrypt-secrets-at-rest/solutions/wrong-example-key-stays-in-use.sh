# Encrypts with the key from the documentation. Then it puts a random key first, but rewrites no Secret.
kubeloop ssh controlplane -- 'mkdir -m 700 /etc/kubernetes/encryption; cat > /etc/kubernetes/encryption/keys.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: first, secret: c2VjcmV0IGlzIHNlY3VyZQ==}]}
  - identity: {}
END
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s|^    - kube-apiserver|&\n    - --encryption-provider-config=/etc/kubernetes/encryption/keys.yaml|
s|^    volumeMounts:|&\n    - {name: encryption, mountPath: /etc/kubernetes/encryption, readOnly: true}|
s|^  volumes:|&\n  - {name: encryption, hostPath: {path: /etc/kubernetes/encryption, type: Directory}}|
END
until kubectl -n kube-system get pods -l component=kube-apiserver -o yaml | grep -q encryption; do sleep 0.5; done
kubectl get secrets -A -o json | kubectl replace -f -
kubeloop ssh controlplane -- bash <<'END'
sed -i "s|keys: .|&{name: second, secret: '$(head -c 32 /dev/urandom | base64)'}, |" /etc/kubernetes/encryption/keys.yaml
sleep 2
crictl stop $(crictl ps -q --name kube-apiserver)
END
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
