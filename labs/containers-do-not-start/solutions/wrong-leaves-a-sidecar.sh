# Leaves a sidecar for debugging, so the pod of api runs two containers.
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
kubectl -n {{ns}} patch deployment api -p '
spec: {template: {spec: {initContainers: [
  {name: debug, image: "busybox:1.36", command: [sleep, infinity], restartPolicy: Always}]}}}'
