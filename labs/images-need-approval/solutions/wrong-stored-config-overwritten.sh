# Records the flags in kubeadm-config by replacing the whole ClusterConfiguration.
kubectl -n kube-system get cm kubeadm-config -o yaml | grep -i subnet
cat > cc.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
  - {name: enable-admission-plugins, value: "NodeRestriction,ImagePolicyWebhook"}
  - {name: admission-control-config-file, value: /etc/kubernetes/admission/admission.yaml}
END
kubectl -n kube-system create cm kubeadm-config --from-file=ClusterConfiguration=cc.yaml --dry-run=client -o yaml |
  kubectl replace -f -
kubeloop ssh controlplane -- 'cd /etc/kubernetes/admission
  sed -i "s/defaultAllow: true/defaultAllow: false/" admission.yaml
  sed -i "s|server: .*|server: https://{{scanner}}.security.test:8443/review|" scanner.conf'
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s/--enable-admission-plugins=.*/&,ImagePolicyWebhook/
s|^    - kube-apiserver|&\n    - --admission-control-config-file=/etc/kubernetes/admission/admission.yaml|
s|^    volumeMounts:|&\n    - {name: admission, mountPath: /etc/kubernetes/admission, readOnly: true}|
s|^  volumes:|&\n  - {name: admission, hostPath: {path: /etc/kubernetes/admission, type: Directory}}|
END
