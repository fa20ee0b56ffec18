# Gives the directory the mode of a file, so the workers of nginx cannot enter it.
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
    command: [sh, -c, "echo Open at {{hour}} > /pages/index.html; chmod -R 644 /pages"]
    volumeMounts:
    - {name: pages, mountPath: /pages}
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
END
