apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: close-the-api
  description: A binding for the support has a second subject.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: "{{binding}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
      - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: support}
      - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:unauthenticated"}
  - sleep: 5m
  - assert: {can: {user: "system:anonymous", groups: ["system:unauthenticated"], verb: list, resource: pods}}
