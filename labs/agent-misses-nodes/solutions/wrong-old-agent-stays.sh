# Creates the DaemonSet again with other labels, and leaves its old pod running as a second agent.
kubectl -n {{ns}} delete daemonset {{app}} --cascade=orphan
kubectl -n {{ns}} create -f - <<END
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: {{app}}}
spec:
  selector: {matchLabels: {name: {{app}}}}
  template:
    metadata: {labels: {name: {{app}}}}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      containers: [{name: main, image: "nginx:1.26"}]
END
