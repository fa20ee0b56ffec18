# The class is in the status of each pod. The label app has the name of its Deployment.
kubectl -n {{ns}} get pods -o custom-columns=APP:.metadata.labels.app,QOS:.status.qosClass |
  awk '$2 == "BestEffort" {print $1}' > first.txt
cat first.txt
# Each container needs limits that equal its requests, also the init container. Missing requests copy the limits.
kubectl -n {{ns}} patch deployment database -p '
spec:
  template:
    spec:
      initContainers: [{name: prepare, resources: {limits: {cpu: 250m, memory: {{memory}}}}}]
      containers: [{name: main, resources: {limits: {cpu: 250m, memory: {{memory}}}}}]'
