apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: role-has-no-effect
  description: A Role and its binding have four mistakes.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - apply: {apiVersion: v1, kind: ServiceAccount, metadata: {name: scaler, namespace: "{{ns}}"}}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: scaler, namespace: "{{ns}}"}
      rules:
      - {apiGroups: [""], resources: [pods], verbs: [get]}
      - {apiGroups: [""], resources: [deployments, deployments/scale], verbs: [get, patch]}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: scaler, namespace: "{{ns}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: scaler}
      subjects: [{kind: ServiceAccount, name: scaler, namespace: default}]
  - sleep: 5m
  - assert: {cannot: {serviceAccount: "{{ns}}/scaler", verb: get, resource: pods, namespace: "{{ns}}"}}
