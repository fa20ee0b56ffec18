# Leaves the version out of the overlay, and applies an edited export of the Deployment.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
replicas: [{name: {{app}}, count: {{replicas}}}]
configMapGenerator: [{name: settings, behavior: merge, literals: [LOG_LEVEL={{level}}]}]
END
kubectl apply -k production
kubectl -n production rollout status deployment prod-{{app}} --timeout=2m
kubectl -n production get deployment prod-{{app}} -o yaml | sed 's/nginx:1.26/nginx:1.27/' | kubectl apply -f -
