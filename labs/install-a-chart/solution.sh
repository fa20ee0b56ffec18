# The chart repository is a Service in the cluster, so use Helm on a node.
kubeloop ssh controlplane -- bash <<'END'
address=$(kubectl -n charts get service repository -o jsonpath='{.spec.clusterIP}')
helm repo add company http://$address
helm search repo company --versions
# The chart's defaults show the names of the values.
helm show values company/website --version 1.1.0
helm install {{release}} company/website --version 1.1.0 -n {{ns}} --create-namespace \
  --set server.count={{replicas}},service.port=8080
# Find the other release. --reuse-values keeps its settings.
helm list -A
helm upgrade handbook company/website --version 1.2.3 -n intranet --reuse-values
END
