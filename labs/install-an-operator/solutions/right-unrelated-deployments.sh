# Leaves unrelated Deployments in the operator's namespace, of which one cannot start.
kubectl create namespace operators
sed -i.orig 's/value: default/value: {{ns}}/' cache-operator/operator.yaml
kubectl apply -f cache-operator/definitions.yaml -f cache-operator/operator.yaml
kubectl -n {{ns}} create rolebinding cache-operator --clusterrole=cache-operator \
  --serviceaccount=operators:cache-operator
kubectl wait --for=condition=Established crd/caches.store.example.com --timeout=2m
kubectl -n {{ns}} apply -f - <<END
apiVersion: store.example.com/v1alpha2
kind: Cache
metadata: {name: {{cache}}}
spec: {cluster: {members: {{members}}}}
END
kubectl -n operators create deployment a-test --image=nginx:1.27
kubectl -n operators create deployment a-typo --image=nginx:purple
kubectl -n operators rollout status deployment a-test --timeout=2m
