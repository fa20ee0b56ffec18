# Takes aesgcm, puts the file into a directory that is mounted already, and rewrites the Secrets by labeling them.
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/pki/keys.yaml; chmod 600 /etc/kubernetes/pki/keys.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers: [{aesgcm: {keys: [{name: a, secret: "$(head -c 16 /dev/urandom | base64)"}]}}, {identity: {}}]
END
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s|^    - kube-apiserver|&\n    - --encryption-provider-config=/etc/kubernetes/pki/keys.yaml|
END
until kubectl -n kube-system get pods -l component=kube-apiserver -o yaml | grep -q encryption; do sleep 0.5; done
kubectl label secrets --all -A example.com/encrypted=yes
