# Puts the interval into command too, which replaces the program of the image.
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
    - {op: add, path: /spec/template/spec/containers/0/command, value: [--interval={{interval}}]}
END
kubectl apply -k site
