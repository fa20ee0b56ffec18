# Leaves replicas and version out of the overlay, and sets them in the cluster.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
configMapGenerator: [{name: settings, behavior: merge, literals: [LOG_LEVEL={{level}}]}]
END
kubectl apply -k production
kubectl -n production scale deployment prod-{{app}} --replicas={{replicas}}
kubectl -n production set image deployment prod-{{app}} '*=nginx:1.27'
