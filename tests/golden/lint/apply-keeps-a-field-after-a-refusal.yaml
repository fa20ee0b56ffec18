# expect: warning KL314 12:12 ConfigMap a keeps what an earlier step has applied at /data/old; `kubectl apply` would not
# meant: set spec.applyMode to kubectl, or to merge if that is intended
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {old: "1"}}
  - assert: {object: configmap/default/a}
  - patch: {object: configmap/default/a, with: {metadata: {labels: {a: "not valid"}}}}
    refused: {code: 422}
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {new: "1"}}
