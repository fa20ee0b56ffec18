apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-download
  description: An init container downloads a page for the application.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {app: web}}
        spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {reachable: {service: web}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          initContainers:
          - name: fetch
            image: "busybox:1.36"
            command: [wget, -O, /work/index.html, "http://web"]
            volumeMounts: [{name: work, mountPath: /work}]
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [grep title /work/index.html]
            volumeMounts: [{name: work, mountPath: /work}]
          volumes: [{name: work, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "<title>Welcome to nginx!</title>"}}
  - assert: {logs: {pod: app, container: fetch, contains: ["Connecting to web (", "'/work/index.html' saved"]}}
