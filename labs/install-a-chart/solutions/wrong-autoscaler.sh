# Also lets an autoscaler scale the new release.
for version in 1.1.0 1.2.3; do
  kubectl get --raw "/api/v1/namespaces/charts/services/repository:80/proxy/website-$version.tgz" > "$version.tgz"
done
echo '{server: {count: {{replicas}}}, service: {port: 8080}}' > new.yaml
kubectl create namespace {{ns}}
helm upgrade --install {{release}} ./1.1.0.tgz -n {{ns}} -f new.yaml
helm get values handbook -n intranet -o yaml > old.yaml
helm upgrade handbook ./1.2.3.tgz -n intranet -f old.yaml
kubectl -n {{ns}} autoscale deployment {{release}} --min={{replicas}} --max=9
