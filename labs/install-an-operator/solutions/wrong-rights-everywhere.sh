# Binds the vendor's ClusterRole for the whole cluster.
kubectl create namespace operators
kubectl apply -f cache-operator
kubectl -n operators set env deployment/cache-operator WATCH_NAMESPACE={{ns}}
kubectl create clusterrolebinding operator --clusterrole=cache-operator --serviceaccount=operators:cache-operator
kubectl wait --for=condition=Established crd/caches.store.example.com --timeout=2m
kubectl -n {{ns}} apply -f - <<END
apiVersion: store.example.com/v1alpha2
kind: Cache
metadata: {name: {{cache}}}
spec: {cluster: {members: {{members}}}}
END
