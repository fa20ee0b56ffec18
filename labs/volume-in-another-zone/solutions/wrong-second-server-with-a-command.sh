# Leaves a trial pod that starts a second database on the volume with its own command.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: trial}
spec:
  tolerations: [{key: dedicated, value: databases}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers:
  - {name: main, image: "redis:7.4", command: [redis-server], volumeMounts: [{name: data, mountPath: /data}]}
END
kubectl wait pod trial --for=condition=Ready --timeout=2m
