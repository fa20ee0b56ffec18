# Dedicates the node with NoExecute, tolerated for an hour.
kubectl taint node {{node}} sandbox=gvisor:NoExecute
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: {{handler}}
scheduling:
  nodeSelector: {kubernetes.io/hostname: {{node}}}
  tolerations:
  - {key: sandbox, value: gvisor, effect: NoExecute, tolerationSeconds: 3600}
END
kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {runtimeClassName: sandbox}}}'
