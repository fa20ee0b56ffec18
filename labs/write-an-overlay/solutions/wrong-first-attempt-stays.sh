# Applies the base first. The Service of the overlay selects that pod too, which has the old version.
kubectl -n production apply -k base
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
kubectl apply -k production
