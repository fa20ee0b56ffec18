# Names the group in spec.groups of the request, and not in the subject of the certificate.
openssl ecparam -name prime256v1 -genkey -noout -out {{user}}.key
openssl req -new -key {{user}}.key -subj /CN={{user}} -out {{user}}.csr
sed "s|REQUEST|$(base64 -w0 {{user}}.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" request.yaml > csr.yaml
echo '  groups: [{{ns}}-developers]' >> csr.yaml
kubectl create -f csr.yaml
kubectl certificate approve {{user}}
kubectl wait csr/{{user}} --for=jsonpath='{.status.certificate}' --timeout=2m
kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
kubectl config view --minify --raw > {{user}}.conf
kubectl --kubeconfig {{user}}.conf config unset users
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} \
  --client-key {{user}}.key --client-certificate {{user}}.crt --embed-certs
kubectl --kubeconfig {{user}}.conf config set-context --current --user {{user}}
