# Also narrows the default permissions of anonymous users to the three paths.
kubectl create clusterrole health --verb=get --non-resource-url=/livez,/readyz,/healthz
kubectl create clusterrolebinding health --clusterrole=health --group=system:unauthenticated
kubectl patch clusterrolebinding system:public-info-viewer --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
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
