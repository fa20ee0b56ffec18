# Prepares an empty page, and mounts a ConfigMap over it.
kubectl -n {{ns}} create configmap page --from-literal='index.html=Open at {{hour}}'
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata:
  name: {{pod}}
spec:
  volumes:
  - {name: pages, emptyDir: {}}
  - {name: page, configMap: {name: page}}
  initContainers:
  - name: prepare
    image: busybox:1.36
    command: [sh, -c, "touch /pages/index.html"]
    volumeMounts:
    - {name: pages, mountPath: /pages}
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
    - {name: page, mountPath: /usr/share/nginx/html/index.html, subPath: index.html}
END
