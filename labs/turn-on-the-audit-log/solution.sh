# The first rule that matches decides, so the general one comes last.
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/audit/policy.yaml' <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: Metadata
  resources: [{group: "", resources: [secrets]}]
- level: Request
  namespaces: [{{ns}}]
  verbs: [create, update, patch, delete, deletecollection]
  resources: [{group: apps, resources: [deployments, deployments/scale]}]
END
# Besides the flags, the API server needs mounts for the policy and for the log.
kubeloop ssh controlplane -- bash <<'END'
sed -i \
  -e 's|^    - kube-apiserver|&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml|' \
  -e 's|^    - kube-apiserver|&\n    - --audit-log-path=/var/log/kubernetes/audit.log|' \
  -e 's|^    - kube-apiserver|&\n    - --audit-log-maxage={{days}}|' \
  -e 's|^    volumeMounts:|&\n    - {name: audit-policy, mountPath: /etc/kubernetes/audit, readOnly: true}|' \
  -e 's|^    volumeMounts:|&\n    - {name: audit-log, mountPath: /var/log/kubernetes}|' \
  -e 's|^  volumes:|&\n  - {name: audit-policy, hostPath: {path: /etc/kubernetes/audit, type: Directory}}|' \
  -e 's|^  volumes:|&\n  - {name: audit-log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
END
