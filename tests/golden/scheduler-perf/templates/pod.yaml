apiVersion: v1
kind: Pod
metadata:
  generateName: pod-
spec:
  priority: 10
  terminationGracePeriodSeconds: 0
  nodeSelector:
    zone: z{{ Mod (AddInt .Index 2) 2 }}
  containers: [{name: pause, image: pause, resources: {requests: {cpu: 2}}}]
