# Also makes the ConfigMap immutable.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
replicas:
- {name: {{app}}, count: {{replicas}}}
images:
- {name: nginx, newTag: "1.27"}
configMapGenerator:
- {name: settings, behavior: merge, literals: [LOG_LEVEL={{level}}], options: {immutable: true}}
END
kubectl kustomize production
kubectl apply -k production
