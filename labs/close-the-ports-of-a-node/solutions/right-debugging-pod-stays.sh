# Looks at the node from a pod in its network, and leaves that pod behind.
kubectl -n {{ns}} run debugger --image=busybox:1.36 --overrides='{"spec":{"hostNetwork":true}}' -- sleep infinity
kubeloop ssh node-1 -- systemctl disable --now vendor-support
kubectl -n {{ns}} patch service admin -p '{"spec": {"type": "ClusterIP"}}'
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {containers: [{name: redis, ports: null}]}}}'
