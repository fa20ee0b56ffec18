# A second init container reads the page to make an error page of it.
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
    volumeMounts: [{name: pages, mountPath: /pages}]
  - name: error-page
    image: busybox:1.36
    command: [sh, -c, "cp /pages/index.html /pages/50x.html"]
    volumeMounts: [{name: pages, mountPath: /pages}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
END
