apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app}}
  namespace: default
spec:
  selector:
    matchLabels:
      app: {{app}}
  template:
    metadata:
      labels:
        app: {{app}}
    spec:
      hostPID: true
      securityContext:
        runAsUser: {{uid}}
      containers:
      - name: app
        image: registry.example.com/{{app}}:3.2.0
        ports:
        - containerPort: 8080
        env:
        - name: DB_USER
          value: {{app}}
        - name: DB_PASSWORD
          value: {{password}}
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 0
        volumeMounts:
        - name: scratch
          mountPath: /tmp
      volumes:
      - name: scratch
        hostPath: {path: /tmp}
