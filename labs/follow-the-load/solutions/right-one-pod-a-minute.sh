# Adds one pod a minute, so the third pod comes only a minute after the second.
kubectl -n {{ns}} apply -f - <<END
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{app}}}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{app}}}
  minReplicas: 2
  maxReplicas: {{max}}
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: {{target}}}}}]
  behavior:
    scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}
    scaleDown: {stabilizationWindowSeconds: {{window}}}
END
