# Only removes the flag that disables NodeRestriction, which is not among the default plugins.
kubectl patch clusterrolebinding {{binding}} --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/pki/anonymous.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous: {enabled: true, conditions: [{path: /healthz}, {path: /readyz}, {path: /livez}]}
END
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
/--disable-admission-plugins=/d
s|^    - kube-apiserver|&\n    - --authentication-config=/etc/kubernetes/pki/anonymous.yaml|
END
