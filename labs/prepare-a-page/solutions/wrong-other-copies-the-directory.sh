# prepare writes to another volume, which a second container copies.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata:
  name: {{pod}}
spec:
  volumes:
  - {name: pages, emptyDir: {}}
  - {name: draft, emptyDir: {}}
  initContainers:
  - name: prepare
    image: busybox:1.36
    command: [sh, -c, "echo Open at {{hour}} > /draft/index.html"]
    volumeMounts:
    - {name: pages, mountPath: /pages}
    - {name: draft, mountPath: /draft}
  - name: publish
    image: busybox:1.36
    command: [sh, -c, "cp /draft/* /pages/"]
    volumeMounts: [{name: pages, mountPath: /pages}, {name: draft, mountPath: /draft}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
END
