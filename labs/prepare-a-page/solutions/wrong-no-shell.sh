# Redirects without a shell, so that echo prints the sign and the path, and writes no file.
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: {{pod}}}
spec:
  volumes: [{name: pages, emptyDir: {}}]
  initContainers:
  - name: prepare
    image: busybox:1.36
    command: [echo, Open at {{hour}}, ">", /pages/index.html]
    volumeMounts: [{name: pages, mountPath: /pages}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html, readOnly: true}]
END
kubectl -n {{ns}} wait pod/{{pod}} --for=condition=Ready --timeout=2m
