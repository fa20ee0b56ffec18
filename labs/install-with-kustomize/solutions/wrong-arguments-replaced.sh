# Expects a patch in the form of a manifest to add to the list of arguments.
kubectl create namespace {{ns}}
mkdir site
cat > site/agent.yaml <<END
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-agent, namespace: kube-system}
spec:
  template:
    spec:
      tolerations: [{operator: Exists}]
      containers:
      - {name: agent, image: "mirror.example.com/node-agent:2.3.1", args: [--interval={{interval}}]}
END
echo '{resources: [../vendor], namespace: {{ns}}, patches: [{path: agent.yaml}]}' > site/kustomization.yaml
kubectl apply -k site
