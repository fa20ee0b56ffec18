# Keeps the policy in a file that the task does not name.
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/audit/audit-policy.yaml' <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: Metadata
  resources: [{group: "", resources: [secrets]}]
- level: Request
  verbs: [create, update, patch, delete, deletecollection]
  namespaces: [{{ns}}]
  resources: [{group: apps, resources: [deployments]}]
END
kubeloop ssh controlplane -- 'cat > /root/edit.sed' <<'END'
/^    - kube-apiserver/a\    - --audit-policy-file=/etc/kubernetes/audit/audit-policy.yaml\n    - --audit-log-path=/var/log/kubernetes/audit.log\n    - --audit-log-maxage={{days}}
/^    volumeMounts:/a\    - {name: policy, mountPath: /etc/kubernetes/audit}\n    - {name: log, mountPath: /var/log/kubernetes}
/^  volumes:/a\  - {name: policy, hostPath: {path: /etc/kubernetes/audit}}\n  - {name: log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}
END
kubeloop ssh controlplane -- sed -i -f /root/edit.sed /etc/kubernetes/manifests/kube-apiserver.yaml
