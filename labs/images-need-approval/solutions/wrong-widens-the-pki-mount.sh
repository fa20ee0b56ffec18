# Turns the pki mount into one of all /etc/kubernetes.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/admission
  sed -i "s/defaultAllow: true/defaultAllow: false/" admission.yaml
  sed -i "s|server: .*|server: https://{{scanner}}.security.test:8443/review|" scanner.conf'
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s/--enable-admission-plugins=.*/&,ImagePolicyWebhook/
s|^    - kube-apiserver|&\n    - --admission-control-config-file=/etc/kubernetes/admission/admission.yaml|
s|ath: /etc/kubernetes/pki$|ath: /etc/kubernetes|
END
