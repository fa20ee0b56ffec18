# Leaves a second Service, whose name does not mention the application.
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
- {name: settings, behavior: merge, literals: [LOG_LEVEL={{level}}]}
END
kubectl kustomize production
kubectl apply -k production
kubectl -n production expose deployment prod-{{app}} --name=trial --port=80
