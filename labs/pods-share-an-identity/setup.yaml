apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: pods-share-an-identity
  description: The default service account has the role edit.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: mailer, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: mailer}}
        template:
          metadata: {labels: {app: mailer}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: smtp, namespace: "{{ns}}"}
      stringData: {password: open-sesame}
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: db, namespace: "{{ns}}"}
      stringData: {password: open-sesame}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: quick-fix, namespace: "{{ns}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: [{kind: ServiceAccount, name: default, namespace: "{{ns}}"}]
  - sleep: 5m
  - assert: {can: {serviceAccount: "{{ns}}/default", verb: list, resource: secrets, namespace: "{{ns}}"}}
