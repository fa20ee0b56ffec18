# Creates the objects without the log level, and then patches the generated ConfigMap.
mkdir production
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
replicas: [{name: {{app}}, count: {{replicas}}}]
images: [{name: nginx, newTag: "1.27"}]
END
kubectl create -k production
kubectl -n production patch "$(kubectl -n production get configmaps -o name | grep settings)" -p '{"data":{"LOG_LEVEL":"{{level}}"}}'
kubectl -n production delete pods --all
