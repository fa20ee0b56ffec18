# Has the user's credentials embedded, and again as files in a folder.
openssl ecparam -name prime256v1 -genkey -noout -out {{user}}.key
openssl req -new -key {{user}}.key -subj /CN={{user}}/O={{ns}}-developers -out {{user}}.csr
sed "s|REQUEST|$(base64 -w0 {{user}}.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" \
  request.yaml | kubectl create -f -
kubectl certificate approve {{user}}
until [ -s {{user}}.crt ]; do
  kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
  sleep 0.2
done
kubectl config view --minify --raw > {{user}}.conf
kubectl --kubeconfig {{user}}.conf config unset users
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} \
  --client-key {{user}}.key --client-certificate {{user}}.crt --embed-certs
kubectl --kubeconfig {{user}}.conf config set-context --current --user {{user}} --namespace {{ns}}
kubectl --kubeconfig {{user}}.conf get pods
mkdir {{user}}
cp {{user}}.key {{user}}/tls.key
cp {{user}}.crt {{user}}/tls.crt
kubectl --kubeconfig {{user}}.conf config set-credentials files \
  --client-key {{user}}/tls.key --client-certificate {{user}}/tls.crt
