# Corrects the handler, but leaves the pods that were started with runc.
kubectl label node {{node}} example.com/sandbox=gvisor
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: runc
scheduling:
  nodeSelector: {example.com/sandbox: gvisor}
END
kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {runtimeClassName: sandbox}}}'
kubectl -n {{ns}} rollout status deployment runner --timeout=2m
sleep 1
kubectl get runtimeclass sandbox -o yaml | sed 's/^handler: .*/handler: {{handler}}/' | kubectl replace --force -f -
