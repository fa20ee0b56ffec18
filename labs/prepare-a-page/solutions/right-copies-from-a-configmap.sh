# Lets prepare copy the text from a ConfigMap, after another init container has made the volume writable for all.
kubectl -n {{ns}} create configmap page --from-literal='text=Open at {{hour}}'
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata: {name: {{pod}}}
spec:
  volumes: [{name: pages, emptyDir: {}}, {name: source, configMap: {name: page}}]
  initContainers:
  - {name: permit, image: "busybox:1.36", command: [chmod, "777", /pages], volumeMounts: [{name: pages, mountPath: /pages}]}
  - name: prepare
    image: busybox:1.36
    command: [sh, -c, "cat /source/text > /pages/index.html"]
    volumeMounts: [{name: pages, mountPath: /pages}, {name: source, mountPath: /source}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html, readOnly: true}]
END
