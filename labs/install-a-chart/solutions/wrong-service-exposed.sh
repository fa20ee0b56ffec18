# Leaves the port out of the values, and replaces the Service with kubectl expose.
for version in 1.1.0 1.2.3; do
  kubectl get --raw "/api/v1/namespaces/charts/services/repository:80/proxy/website-$version.tgz" > "$version.tgz"
done
echo '{server: {count: {{replicas}}}}' > new.yaml
kubectl create namespace {{ns}}
helm upgrade --install {{release}} ./1.1.0.tgz -n {{ns}} -f new.yaml
helm get values handbook -n intranet -o yaml > old.yaml
helm upgrade handbook ./1.2.3.tgz -n intranet -f old.yaml
kubectl -n {{ns}} delete service {{release}}
kubectl -n {{ns}} expose deployment {{release}} --port 8080 --target-port 80
