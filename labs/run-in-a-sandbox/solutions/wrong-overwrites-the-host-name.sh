# Overwrites a label that the kubelet sets again when it restarts.
kubectl label node {{node}} kubernetes.io/hostname=gvisor --overwrite
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: {{handler}}
scheduling:
  nodeSelector: {kubernetes.io/hostname: gvisor}
END
kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {runtimeClassName: sandbox}}}'
