# Adds only one pod per window: a delay when scaling up.
kubectl apply -f - <<Y
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{app}}, namespace: {{ns}}}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{app}}}
  minReplicas: 2
  maxReplicas: {{max}}
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: {{target}}}}}]
  behavior:
    scaleDown: {stabilizationWindowSeconds: {{window}}, policies: [{type: Pods, value: 1, periodSeconds: {{window}}}]}
    scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: {{window}}}]}
Y
