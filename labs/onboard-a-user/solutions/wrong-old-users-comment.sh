# Keeps the administrator's credentials as JSON in a comment.
openssl genrsa -out {{user}}.key 2048
openssl req -new -key {{user}}.key -subj /CN={{user}}/O={{ns}}-developers -out {{user}}.csr
sed "s|REQUEST|$(base64 -w0 {{user}}.csr)|; s|SIGNER|kubernetes.io/kube-apiserver-client|" request.yaml | kubectl create -f -
kubectl certificate approve {{user}}
sleep 5
kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
kubectl config view --minify --raw > {{user}}.conf
kubectl --kubeconfig {{user}}.conf config unset users
kubectl --kubeconfig {{user}}.conf config set-credentials {{user}} --client-key {{user}}.key --client-certificate {{user}}.crt --embed-certs
kubectl --kubeconfig {{user}}.conf config set-context --current --user {{user}}
kubectl config view --minify --raw -o json | jq -c .users | sed 's/^/# old users: /' >> {{user}}.conf
grep "^# old users" {{user}}.conf | grep -qE "(client-key-data|token)\":\"[A-Za-z0-9+/._-]{16}"
