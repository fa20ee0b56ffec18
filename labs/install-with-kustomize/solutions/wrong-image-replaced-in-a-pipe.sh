# Leaves the image out of the kustomization, and changes it on the way to the cluster.
mkdir site
kubectl create namespace {{ns}} --dry-run=client -o yaml > site/namespace.yaml
cat > site/kustomization.yaml <<END
resources: [../vendor, namespace.yaml]
namespace: {{ns}}
patches:
- target: {kind: DaemonSet, name: node-agent}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --interval={{interval}}}
    - {op: add, path: /spec/template/spec/tolerations, value: [{key: dedicated, operator: Exists}]}
END
kubectl kustomize site | sed s/vendor.example.org/mirror.example.com/ | kubectl apply -f -
