# Removes public-info-viewer's authenticated subject while repairing the binding
kubectl patch clusterrolebinding {{binding}} --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/pki/authn.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{path: /healthz}, {path: /livez}, {path: /readyz}]
END
kubeloop ssh controlplane -- "sed -i -e 's/--disable-admission-plugins=/--enable-admission-plugins=/' -e 's|^    - kube-apiserver|&\\n    - --authentication-config=/etc/kubernetes/pki/authn.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl -n kube-system get pod kube-apiserver-controlplane -o yaml | grep -q authn.yaml; do sleep 2; done
kubectl patch clusterrolebinding system:public-info-viewer --type=merge -p '{"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"Group","name":"system:unauthenticated"}]}'
