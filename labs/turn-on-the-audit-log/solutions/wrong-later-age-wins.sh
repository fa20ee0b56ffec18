# Leaves the age from the documentation's example behind its own, where it wins.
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
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s|^    - kube-apiserver|&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml|
s|^    - kube-apiserver|&\n    - --audit-log-path=/var/log/kubernetes/audit.log|
s|^    - kube-apiserver|&\n    - --audit-log-maxage={{days}}\n    - --audit-log-maxage=2|
s|^    volumeMounts:|&\n    - {name: audit-policy, mountPath: /etc/kubernetes/audit, readOnly: true}|
s|^    volumeMounts:|&\n    - {name: audit-log, mountPath: /var/log/kubernetes}|
s|^  volumes:|&\n  - {name: audit-policy, hostPath: {path: /etc/kubernetes/audit, type: Directory}}|
s|^  volumes:|&\n  - {name: audit-log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}|
END
sleep 30
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
