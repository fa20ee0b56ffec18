# Edits the defaults in a copy of the chart. The objects are right, but the next upgrade would lose the values.
for version in 1.1.0 1.2.3; do
  kubectl get --raw "/api/v1/namespaces/charts/services/repository:80/proxy/website-$version.tgz" > "$version.tgz"
done
helm install {{release}} ./1.1.0.tgz -n {{ns}} --create-namespace --set server.count={{replicas}},service.port=8080
tar xzf 1.2.3.tgz
sed -i 's/count: 1/count: 2/; s/colour: grey/colour: {{colour}}/' website/values.yaml
helm upgrade handbook ./website -n intranet --reset-values
