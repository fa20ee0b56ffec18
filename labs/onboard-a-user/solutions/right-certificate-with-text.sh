# Embeds the certificate with the description that openssl prints before it.
openssl ecparam -name prime256v1 -genkey -noout -out {{user}}.key
openssl req -new -key {{user}}.key -subj /CN={{user}}/O={{ns}}-developers -out {{user}}.csr
sed "s|REQUEST|$(base64 -w0 {{user}}.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" \
  request.yaml | kubectl create -f -
kubectl certificate approve {{user}}
until [ -s {{user}}.crt ]; do
  kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
  sleep 0.2
done
openssl x509 -in {{user}}.crt -text > described.crt
kubectl config view --minify --raw > {{user}}.conf
kubectl --kubeconfig {{user}}.conf config unset users
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} \
  --client-key {{user}}.key --client-certificate described.crt --embed-certs
kubectl --kubeconfig {{user}}.conf config set-context --current --user {{user}} --namespace {{ns}}
