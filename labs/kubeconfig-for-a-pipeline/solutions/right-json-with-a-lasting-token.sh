# Writes the kubeconfig as JSON, with the token of a Secret, and binds a ClusterRole in the namespace.
kubectl -n {{ns}} create serviceaccount deployer
kubectl create clusterrole release-web --verb=get,patch --resource=deployments --resource-name=web
kubectl -n {{ns}} create rolebinding deployer --clusterrole=release-web --serviceaccount={{ns}}:deployer
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: Secret
metadata: {name: deployer, annotations: {kubernetes.io/service-account.name: deployer}}
type: kubernetes.io/service-account-token
END
kubectl -n {{ns}} wait secret/deployer --for=jsonpath='{.data.token}' --timeout=2m
token=$(kubectl -n {{ns}} get secret deployer -o jsonpath='{.data.token}' | base64 -d)
kubectl config view --minify --flatten -o json | jq --arg token "$token" '.users[0].user = {token: $token}' > ci.conf
