apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: who-read-the-secret
  description: A group may impersonate an account that reads Secrets.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: db, namespace: "{{ns}}"}
      stringData: {password: open-sesame}
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: smtp, namespace: "{{ns}}"}
      stringData: {password: open-sesame}
  - apply: {apiVersion: v1, kind: ServiceAccount, metadata: {name: backup, namespace: "{{ns}}"}}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: backup, namespace: "{{ns}}"}
      rules:
      - {apiGroups: [""], resources: [secrets], verbs: [get, list]}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: backup, namespace: "{{ns}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: backup}
      subjects: [{kind: ServiceAccount, name: backup, namespace: "{{ns}}"}]
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: support, namespace: "{{ns}}"}
      rules:
      - {apiGroups: [""], resources: [pods, pods/log], verbs: [get, list]}
      - {apiGroups: [""], resources: [serviceaccounts], verbs: ["*"]}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: support, namespace: "{{ns}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: support}
      subjects: [{kind: Group, name: support}]
  - sleep: 5m
  - assert: {can: {user: "{{user}}", groups: support, verb: impersonate, resource: serviceaccounts, namespace: "{{ns}}"}}
