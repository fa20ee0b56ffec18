# Hardens the account afterwards, so that the operator cannot work any more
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
sleep 40
kubectl -n operators patch sa cache-operator -p '{"automountServiceAccountToken":false}'
kubectl -n operators rollout restart deployment cache-operator
kubectl -n operators rollout status deployment cache-operator --timeout=2m
