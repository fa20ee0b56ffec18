# Asks for the page by its file name, on a named port.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        ports: [{name: http, containerPort: 80}]
        readinessProbe: {httpGet: {path: /index.html, port: http}}'
