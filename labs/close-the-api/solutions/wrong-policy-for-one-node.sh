# Uses an admission policy instead of the plugin, but protects only node-1.
kubectl create -f - <<'END'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: own-node}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [nodes, nodes/status],
      resourceNames: [node-1]}
  validations:
  - expression: >-
      !request.userInfo.username.startsWith('system:node:') ||
      request.userInfo.username == 'system:node:' + request.name
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: own-node}
spec: {policyName: own-node, validationActions: [Deny]}
END
kubectl patch clusterrolebinding {{binding}} --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/authentication.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]
END
kubeloop ssh controlplane -- "sed -i \"\$(cat)\" /etc/kubernetes/manifests/kube-apiserver.yaml" <<'END'
s|^    - kube-apiserver|&\n    - --authentication-config=/etc/kubernetes/authentication.yaml|
s|^    volumeMounts:|&\n    - {name: authentication, mountPath: /etc/kubernetes/authentication.yaml, readOnly: true}|
s|^  volumes:|&\n  - {name: authentication, hostPath: {path: /etc/kubernetes/authentication.yaml, type: File}}|
END
