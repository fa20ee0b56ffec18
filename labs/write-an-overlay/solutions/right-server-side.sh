# Tries replicas and version in the cluster, then puts them into the overlay, and applies on the server's side.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
configMapGenerator: [{name: settings, behavior: merge, literals: [LOG_LEVEL={{level}}]}]
END
kubectl apply --server-side -k production
kubectl -n production scale deployment prod-{{app}} --replicas={{replicas}}
kubectl -n production set image deployment prod-{{app}} '*=nginx:1.27'
cat >> production/kustomization.yaml <<END
replicas: [{name: {{app}}, count: {{replicas}}}]
images: [{name: nginx, newTag: "1.27"}]
END
kubectl apply --server-side -k production
