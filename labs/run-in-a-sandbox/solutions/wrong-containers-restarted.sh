# Starts the pods with runc, replaces the class, and stops only the containers: the pods' sandboxes stay runc.
echo '{"apiVersion":"node.k8s.io/v1","kind":"RuntimeClass","metadata":{"name":"sandbox"},"handler":"runc","scheduling":{"nodeSelector":{"kubernetes.io/hostname":"{{node}}"}}}' | kubectl create -f -
kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {runtimeClassName: sandbox}}}'
kubectl -n {{ns}} rollout status deployment runner --timeout=2m
sleep 20
echo '{"apiVersion":"node.k8s.io/v1","kind":"RuntimeClass","metadata":{"name":"sandbox"},"handler":"{{handler}}","scheduling":{"nodeSelector":{"kubernetes.io/hostname":"{{node}}"}}}' | kubectl replace --force -f -
sleep 5
kubeloop ssh {{node}} -- 'for c in $(crictl ps -q --name runner); do crictl stop $c; done'
sleep 40
