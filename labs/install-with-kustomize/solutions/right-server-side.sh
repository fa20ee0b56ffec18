# Tries the image in the cluster, then puts it into the kustomization, and applies on the server's side.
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
kubectl apply --server-side -k site
kubectl -n {{ns}} set image daemonset/node-agent agent=mirror.example.com/node-agent:2.3.1
echo 'images: [{name: vendor.example.org/node-agent, newName: mirror.example.com/node-agent}]' >> site/kustomization.yaml
kubectl apply --server-side -k site
