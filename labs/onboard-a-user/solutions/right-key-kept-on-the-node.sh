# Keeps the user's key in the cluster's PKI directory, and also writes the user's name into the credentials.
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
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} --username {{user}}
kubeloop ssh controlplane -- 'umask 077; cat > /etc/kubernetes/pki/user-{{user}}.key' < {{user}}.key
