apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: encrypt-secrets-at-rest
  description: Secrets in two namespaces, stored as plain text.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: mail}}
    - {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: "{{ns}}"}, stringData: {password: "{{password}}"}}
    - {apiVersion: v1, kind: Secret, metadata: {name: smtp, namespace: mail}, stringData: {password: pigeon-post}}
  - sleep: 5m
  - assert: {object: secret/mail/smtp}
