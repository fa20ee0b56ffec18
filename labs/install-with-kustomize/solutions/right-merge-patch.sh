# Uses one patch in the form of a manifest, which repeats the vendor's arguments.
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
      - name: agent
        image: mirror.example.com/node-agent:2.3.1
        args: [--interval={{interval}}, --port=9100, "--collect=cpu,memory"]
END
echo '{resources: [../vendor/], namespace: {{ns}}, patches: [{path: agent.yaml}]}' > site/kustomization.yaml
kubectl kustomize site | kubectl apply -f -
