apiVersion: batch/v1beta1
kind: CronJob
metadata:
  name: cleanup
  namespace: {{ns}}
spec:
  schedule: "30 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: cleanup
            image: busybox:1.36
            command: [echo, cleaned]
---
apiVersion: policy/v1beta1
kind: PodDisruptionBudget
metadata:
  name: {{app}}
  namespace: {{ns}}
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: {{app}}
---
apiVersion: autoscaling/v2beta1
kind: HorizontalPodAutoscaler
metadata:
  name: {{app}}
  namespace: {{ns}}
spec:
  scaleTargetRef:
    apiVersion: extensions/v1beta1
    kind: Deployment
    name: {{app}}
  minReplicas: 2
  maxReplicas: 5
  metrics:
  - type: Resource
    resource:
      name: cpu
      targetAverageUtilization: {{cpu}}
---
apiVersion: extensions/v1beta1
kind: Ingress
metadata:
  name: {{app}}
  namespace: {{ns}}
spec:
  rules:
  - host: {{app}}.example.test
    http:
      paths:
      - path: /    # and everything below it
        backend:
          serviceName: {{app}}
          servicePort: 8080
