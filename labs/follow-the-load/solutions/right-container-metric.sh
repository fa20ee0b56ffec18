# Writes a manifest whose metric looks at the only container.
kubectl -n {{ns}} create -f - <<END
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{app}}}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{app}}}
  minReplicas: 2
  maxReplicas: {{max}}
  metrics:
  - type: ContainerResource
    containerResource: {name: cpu, container: app, target: {type: Utilization, averageUtilization: {{target}}}}
  behavior: {scaleDown: {stabilizationWindowSeconds: {{window}}}}
END
