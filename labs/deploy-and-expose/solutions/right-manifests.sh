# Writes manifests, with labels of its own and a named port.
kubectl apply -f - <<END
---
{apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}, namespace: {{ns}}}
spec:
  replicas: {{replicas}}
  selector: {matchLabels: {role: web}}
  template:
    metadata: {labels: {role: web}}
    spec:
      containers: [{name: server, image: "docker.io/library/nginx:1.27", ports: [{name: http, containerPort: 80}]}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}, namespace: {{ns}}}
spec: {type: NodePort, selector: {role: web}, ports: [{port: {{port}}, targetPort: http, nodePort: 30080}]}
END
