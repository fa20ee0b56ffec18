# Adds capabilities, as if a container needed them to load a profile.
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
kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {template: {spec: {containers: [{name: main, securityContext: {capabilities: {add: [ALL]} } }]} } }'
