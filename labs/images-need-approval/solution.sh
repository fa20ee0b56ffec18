# Fix the plugin's configuration before the API server loads it.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/admission
  sed -i "s/defaultAllow: true/defaultAllow: false/" admission.yaml
  sed -i "s|server: .*|server: https://{{scanner}}.security.test:8443/review|" scanner.conf'
# Add the plugin to those that are enabled, and mount its files.
kubeloop ssh controlplane -- bash <<'END'
sed -i \
  -e 's/--enable-admission-plugins=.*/&,ImagePolicyWebhook/' \
  -e 's|^    - kube-apiserver|&\n    - --admission-control-config-file=/etc/kubernetes/admission/admission.yaml|' \
  -e 's|^    volumeMounts:|&\n    - {name: admission, mountPath: /etc/kubernetes/admission, readOnly: true}|' \
  -e 's|^  volumes:|&\n  - {name: admission, hostPath: {path: /etc/kubernetes/admission, type: Directory}}|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
END
