# Runs the operator as root without seccomp and AppArmor.
sed -i 's/^        image: bitnami.*/&\n        securityContext: {runAsUser: 0, allowPrivilegeEscalation: true,\
          seccompProfile: {type: Unconfined}, appArmorProfile: {type: Unconfined}}/' cache-operator/operator.yaml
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
