# Lets prepare only wait, and writes the page by hand. The next pod would have none.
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
    command: [sh, -c, "until [ -s /pages/index.html ]; do sleep 1; done"]
    volumeMounts:
    - {name: pages, mountPath: /pages}
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - {name: pages, mountPath: /usr/share/nginx/html, readOnly: true}
END
kubectl -n {{ns}} wait pod/{{pod}} --for=jsonpath='{.status.initContainerStatuses[0].started}'=true --timeout=2m
kubectl -n {{ns}} exec {{pod}} -c prepare -- sh -c 'echo Open at {{hour}} > /pages/index.html'
