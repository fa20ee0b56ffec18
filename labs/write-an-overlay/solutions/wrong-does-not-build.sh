# Applies the overlay, and then adds a patch whose file does not exist.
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
echo 'patches: [{path: limits.yaml}]' >> production/kustomization.yaml
