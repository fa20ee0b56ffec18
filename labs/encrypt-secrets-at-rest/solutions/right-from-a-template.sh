# Fills in a template, which holds no key and stays readable beside the file.
kubeloop ssh controlplane -- 'mkdir /etc/kubernetes/encryption; cat > /etc/kubernetes/encryption/template.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: first, secret: KEY}]}
  - identity: {}
END
kubeloop ssh controlplane -- "cd /etc/kubernetes/encryption; umask 077
  sed 's|KEY|$(head -c 32 /dev/urandom | base64)|' template.yaml > keys.yaml"
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s|^    - kube-apiserver|&\n    - --encryption-provider-config=/etc/kubernetes/encryption/keys.yaml|
s|^    volumeMounts:|&\n    - {name: encryption, mountPath: /etc/kubernetes/encryption, readOnly: true}|
s|^  volumes:|&\n  - {name: encryption, hostPath: {path: /etc/kubernetes/encryption, type: Directory}}|
END
until kubectl -n kube-system get pods -l component=kube-apiserver -o yaml | grep -q encryption; do sleep 0.5; done
kubectl get secrets -A -o json | kubectl replace -f -
