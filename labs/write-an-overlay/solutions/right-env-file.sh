# Takes the level from a file, and gives the label app another value.
mkdir production
echo LOG_LEVEL={{level}} > production/env
cat > production/kustomization.yaml <<END
resources: [../base]
namespace: production
namePrefix: prod-
replicas:
- {name: {{app}}, count: {{replicas}}}
images:
- {name: nginx, newTag: "1.27"}
configMapGenerator:
- {name: settings, behavior: merge, envs: [env]}
labels: [{pairs: {app: {{app}}-production}, includeSelectors: true}]
END
kubectl kustomize production
kubectl apply -k production
