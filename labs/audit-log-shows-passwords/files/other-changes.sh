# Loads the policy, and keeps a copy of what was tested.
kubeloop up --apiserver-flag audit-policy-file=policy.yaml || exit 1
cp policy.yaml tested-policy.yaml
kubectl -n {{ns}} get secret db > /dev/null

# Makes each kind of change to a ConfigMap and a Secret of its own. Then it tries other kinds and another namespace.
kubectl -n {{ns}} create configmap trial
kubectl -n {{ns}} create configmap trial --from-literal=a=b --dry-run=client -o yaml | kubectl -n {{ns}} replace -f -
kubectl -n {{ns}} delete configmap trial
kubectl delete --raw '/api/v1/namespaces/{{ns}}/configmaps?labelSelector=trial' > /dev/null
kubectl -n {{ns}} create secret generic trial --from-literal=a=b
kubectl -n {{ns}} get secrets > /dev/null
kubectl get --raw '/api/v1/namespaces/{{ns}}/secrets?watch=true&timeoutSeconds=1' > /dev/null
kubectl -n {{ns}} get secret trial -o yaml | kubectl replace -f -
kubectl -n {{ns}} label secret trial trial=yes
kubectl -n {{ns}} delete secret trial
kubectl delete --raw '/api/v1/namespaces/{{ns}}/secrets?labelSelector=trial' > /dev/null
kubectl -n {{ns}} create role trial --verb=get --resource=pods
kubectl -n {{ns}} delete role trial
kubectl -n {{ns}} create service clusterip trial --tcp=80
echo '{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "trial"}}' | kubectl -n {{ns}} create -f -
kubectl -n {{ns}} delete lease trial
kubectl -n {{ns}} create deployment trial --image=nginx:1.27
# Controllers, the scheduler and the kubelet now make changes too.
kubectl -n {{ns}} rollout status deployment trial --timeout=2m
kubectl -n {{ns}} delete deployment/trial service/trial
kubectl -n default create configmap trial
kubectl -n default create secret generic trial --from-literal=a=b
kubectl -n default delete configmap/trial secret/trial

# Simulated kubelets are impersonated, so audit rules for nodes do not match them. These requests sign in as a node
# and as a ServiceAccount. They are refused, but must be recorded.
trial=$(mktemp -d)
kubeloop ssh node-1 -- 'openssl ecparam -name prime256v1 -genkey -noout -out trial.key && cat trial.key' > "$trial/key"
request=$(kubeloop ssh node-1 -- 'openssl req -new -key trial.key -subj /O=system:nodes/CN=system:node:node-1; rm trial.key')
kubectl delete csr audit-trial --ignore-not-found
kubectl create -f - <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: audit-trial}
spec:
  request: $(echo "$request" | base64 | tr -d '\n')
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  expirationSeconds: 600
END
kubectl certificate approve audit-trial
kubectl wait csr/audit-trial --for=jsonpath='{.status.certificate}' --timeout=2m
kubectl get csr audit-trial -o jsonpath='{.status.certificate}' | base64 -d > "$trial/certificate"
kubectl delete csr audit-trial
kubectl config view --minify --flatten > "$trial/conf"
as() { kubectl --kubeconfig "$trial/conf" "$@" > /dev/null 2>&1 || true; }
as config set-credentials node --client-key "$trial/key" --client-certificate "$trial/certificate"
as config set-credentials account --token "$(kubectl -n default create token default)"
for user in node account; do
  as --user $user -n {{ns}} get secret by-$user
  as --user $user -n {{ns}} delete configmap by-$user
done
rm -r "$trial"
