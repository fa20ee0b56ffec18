# Replaces the ConfigMap of the base, and so loses its other settings.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
replicas: [{name: {{app}}, count: {{replicas}}}]
images: [{name: nginx, newTag: "1.27"}]
configMapGenerator: [{name: settings, behavior: replace, literals: [LOG_LEVEL={{level}}]}]
END
kubectl apply -k production
