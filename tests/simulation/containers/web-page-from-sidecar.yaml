apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-page-from-sidecar
  description: nginx answers 403 until a sidecar has written the page.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
          - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]}
          - name: writer
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['sleep 30; while true; do echo "news from $(hostname)" > /html/index.html; sleep 10; done']
            volumeMounts: [{name: html, mountPath: /html}]
          volumes: [{name: html, emptyDir: {}}]
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - wait: {exec-in: {pod: web, command: [curl, -s, -o, /dev/null, -w, "%{http_code}", localhost], stdout: {equals: "403"}}, within: 5s}
  - wait: {exec-in: {pod: web, container: writer, command: [wget, -qO-, 127.0.0.1], stdout: {equals: news from web}}, within: 60s}
