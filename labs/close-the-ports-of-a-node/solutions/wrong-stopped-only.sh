# Stops the listener, which comes back with the next boot.
kubeloop ssh node-1 -- systemctl stop vendor-support
kubectl -n {{ns}} patch service admin -p '{"spec": {"type": "ClusterIP"}}'
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {containers: [{name: redis, ports: null}]}}}'
