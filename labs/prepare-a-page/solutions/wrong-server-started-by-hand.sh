# Lets web only sleep, and starts nginx by hand.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata:
  name: {{pod}}
spec:
  volumes:
  - {name: pages, emptyDir: {}}
  initContainers:
  - name: prepare
    image: busybox:1.36
    command: [sh, -c, "echo Open at {{hour}} > /pages/index.html"]
    volumeMounts:
    - {name: pages, mountPath: /pages}
  containers:
  - name: web
    image: nginx:1.27
    command: [sleep, infinity]
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
END
kubectl -n {{ns}} wait pod/{{pod}} --for=condition=Ready --timeout=2m
kubectl -n {{ns}} exec {{pod}} -c web -- sh -c 'nginx > /dev/null 2>&1 &'
