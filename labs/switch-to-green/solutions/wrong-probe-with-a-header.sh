# Lets the green probe ask for another virtual host.
kubectl -n {{ns}} create deployment {{app}}-green --image=nginx:1.27 --replicas=3
kubectl -n {{ns}} patch deployment {{app}}-green -p '
spec:
  template:
    spec:
      containers:
      - name: nginx
        ports: [{name: http, containerPort: 80}]
        readinessProbe: {httpGet: {port: http, httpHeaders: [{name: Host, value: other.example.com}]}}'
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}}-green
