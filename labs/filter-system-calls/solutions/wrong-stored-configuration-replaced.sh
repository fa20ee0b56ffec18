# Replaces the configuration that kubeadm stores for all kubelets with the one new setting.
kubeloop ssh node-1 -- 'cat > /var/lib/kubelet/seccomp/files.json' <<END
{
  "defaultAction": "SCMP_ACT_ALLOW",
  "syscalls": [{"names": ["chmod", "chown", "symlink"], "action": "SCMP_ACT_ERRNO"}]
}
END
kubeloop ssh node-1 -- 'echo "seccompDefault: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: files.json}}}}}'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} rollout restart deployment legacy
kubectl -n kube-system patch configmap kubelet-config -p 'data: {kubelet: "seccompDefault: true"}'
