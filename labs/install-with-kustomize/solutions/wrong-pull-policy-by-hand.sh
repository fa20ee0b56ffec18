# Changes the pull policy with kubectl, and not in site.
kubectl create namespace {{ns}}
mkdir -p site
cat > site/kustomization.yaml <<END
resources: [../vendor]
namespace: {{ns}}
images: [{name: vendor.example.org/node-agent, newName: mirror.example.com/node-agent}]
patches:
- target: {kind: DaemonSet}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --interval={{interval}}}
    - {op: add, path: /spec/template/spec/tolerations, value: [{operator: Exists}]}
END
kubectl apply -k site
kubectl -n {{ns}} patch daemonset node-agent -p '
spec: {template: {spec: {containers: [{name: agent, imagePullPolicy: Always}]}}}'
