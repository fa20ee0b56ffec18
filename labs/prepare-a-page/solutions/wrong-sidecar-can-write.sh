# Adds a sidecar that can write to the volume while the web server runs.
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
  - name: editor
    image: busybox:1.36
    restartPolicy: Always
    command: [sleep, infinity]
    volumeMounts:
    - {name: pages, mountPath: /pages}
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
END
