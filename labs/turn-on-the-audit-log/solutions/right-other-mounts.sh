# Mounts the policy as a single file and both under other paths, and excludes reads by a rule of their own.
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/audit/policy.yaml' <<END
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- {level: Metadata, resources: [{resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: Request, namespaces: [{{ns}}], resources: [{group: apps, resources: [deployments]}]}
- {level: None}
END
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s|^    - kube-apiserver|&\n    - --audit-policy-file=/policy.yaml|
s|^    - kube-apiserver|&\n    - --audit-log-path=/logs/audit.log|
s|^    - kube-apiserver|&\n    - --audit-log-maxage={{days}}|
s|^    volumeMounts:|&\n    - {name: audit-policy, mountPath: /policy.yaml}|
s|^    volumeMounts:|&\n    - {name: audit-log, mountPath: /logs}|
s|^  volumes:|&\n  - {name: audit-policy, hostPath: {path: /etc/kubernetes/audit/policy.yaml, type: File}}|
s|^  volumes:|&\n  - {name: audit-log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}|
END
