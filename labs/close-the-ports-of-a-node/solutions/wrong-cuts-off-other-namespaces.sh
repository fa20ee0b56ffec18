# Also adds a policy that keeps out the pods of other namespaces.
kubeloop ssh node-1 -- systemctl disable --now vendor-support
kubectl -n {{ns}} patch service admin -p '{"spec": {"type": "ClusterIP"}}'
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {containers: [{name: redis, ports: null}]}}}'
kubectl -n {{ns}} create -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: inside}
spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}
END
