# Makes the changes with patches.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
patches:
- target: {kind: Deployment}
  patch: |
    - {op: replace, path: /spec/replicas, value: {{replicas}}}
    - {op: replace, path: /spec/template/spec/containers/0/image, value: "nginx:1.27"}
- target: {kind: ConfigMap}
  patch: |
    - {op: replace, path: /data/LOG_LEVEL, value: {{level}}}
END
kubectl apply -k production
