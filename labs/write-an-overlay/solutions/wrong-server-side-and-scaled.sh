# Applies on the server's side, which leaves no annotation, and then sets replicas and version in the cluster.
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
