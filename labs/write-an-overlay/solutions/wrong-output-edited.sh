# Leaves the version out of the overlay, and edits what Kustomize prints.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
replicas:
- {name: {{app}}, count: {{replicas}}}
configMapGenerator:
- {name: settings, behavior: merge, literals: [LOG_LEVEL={{level}}]}
END
kubectl kustomize production | sed 's/nginx:1.26/nginx:1.27/' | kubectl apply -f -
