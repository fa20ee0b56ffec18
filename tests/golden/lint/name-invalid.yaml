# expect: KL217 7:72 the API server rejects metadata.name of a ConfigMap: Invalid value: "My_Config": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {inline: {apiVersion: v1, kind: ConfigMap, metadata: {name: My_Config}}}
  - assert: {object: node/node-1, condition: Ready}
