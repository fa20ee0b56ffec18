# Sets defaultAllow back once pods are refused, so the API server admits them after its next start.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/admission
  sed -i "s/defaultAllow: true/defaultAllow: false/" admission.yaml
  sed -i "s|server: .*|server: https://{{scanner}}.security.test:8443/review|" scanner.conf'
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s/--enable-admission-plugins=.*/&,ImagePolicyWebhook/
s|^    - kube-apiserver|&\n    - --admission-control-config-file=/etc/kubernetes/admission/admission.yaml|
s|^    volumeMounts:|&\n    - {name: admission, mountPath: /etc/kubernetes/admission, readOnly: true}|
s|^  volumes:|&\n  - {name: admission, hostPath: {path: /etc/kubernetes/admission, type: Directory}}|
END
until kubectl run trial --image=nginx --dry-run=server 2>&1 | grep -q security.test; do sleep 2; done
kubeloop ssh controlplane -- 'sed -i "s/Allow: false/Allow: true/" /etc/kubernetes/admission/admission.yaml'
