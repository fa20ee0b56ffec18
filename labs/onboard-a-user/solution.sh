# In the certificate's subject, CN is the user and O the group.
openssl ecparam -name prime256v1 -genkey -noout -out {{user}}.key
openssl req -new -key {{user}}.key -subj /CN={{user}}/O={{ns}}-developers -out {{user}}.csr
sed "s|REQUEST|$(base64 -w0 {{user}}.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" \
  request.yaml | kubectl create -f -
# The certificate appears in the status shortly after the approval.
kubectl certificate approve {{user}}
until kubectl get csr {{user}} | grep Issued; do sleep 0.2; done
kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
# Keep the cluster's address and CA, but replace your own credentials.
kubectl config view --minify --raw > {{user}}.conf
kubectl --kubeconfig {{user}}.conf config unset users
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} \
  --client-key {{user}}.key --client-certificate {{user}}.crt --embed-certs
kubectl --kubeconfig {{user}}.conf config set-context --current --user {{user}} --namespace {{ns}}
kubectl --kubeconfig {{user}}.conf get pods
