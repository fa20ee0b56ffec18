# The CSR with the right name lacks the group; the certificate in use is from a second CSR, which is deleted.
openssl ecparam -name prime256v1 -genkey -noout -out {{user}}.key
openssl req -new -key {{user}}.key -subj /CN={{user}} -out {{user}}.csr
sed "s|name: {{user}}|name: {{user}}|; s|REQUEST|$(base64 -w0 {{user}}.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" request.yaml | kubectl create -f -
kubectl certificate approve {{user}}
kubectl wait csr/{{user}} --for=jsonpath='{.status.certificate}' --timeout=2m
kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
openssl req -new -key {{user}}.key -subj /CN={{user}}/O={{ns}}-developers -out {{user}}-2.csr
sed "s|name: {{user}}|name: {{user}}-2|; s|REQUEST|$(base64 -w0 {{user}}-2.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" request.yaml | kubectl create -f -
kubectl certificate approve {{user}}-2
kubectl wait csr/{{user}}-2 --for=jsonpath='{.status.certificate}' --timeout=2m
kubectl get csr {{user}}-2 -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
kubectl config view --minify --raw > {{user}}.conf
kubectl --kubeconfig {{user}}.conf config unset users
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} --client-key {{user}}.key --client-certificate {{user}}.crt 
kubectl --kubeconfig {{user}}.conf config set-context --current --user {{user}} --namespace {{ns}}
kubectl --kubeconfig {{user}}.conf get pods
kubectl delete csr {{user}}-2
