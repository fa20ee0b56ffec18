# Leaves the image out of the kustomization, and replaces the DaemonSet by an edited export.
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
kubectl apply -k site
kubectl -n {{ns}} get daemonset node-agent -o yaml | sed -e '/resourceVersion:/d' -e 's/vendor.example.org/mirror.example.com/' |
  kubectl replace -f -
kubectl -n {{ns}} rollout status daemonset/node-agent --timeout=2m
