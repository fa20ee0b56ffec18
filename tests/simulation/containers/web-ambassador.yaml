apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-ambassador
  description: The application talks to localhost, and an ambassador passes the request on.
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
        kind: ConfigMap
        metadata: {name: conf}
        data:
          default.conf: |
            server {
              listen 8080;
              location / { proxy_pass http://web; }
            }
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["until wget -qO- 127.0.0.1:8080; do sleep 2; done; sleep 3600"]
          - {name: ambassador, image: "nginx:1.27", volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}
          volumes: [{name: conf, configMap: {name: conf}}]
  - wait: {logs: {pod: app, contains: "Welcome to nginx!"}, within: 60s}
  - assert: {logs: {pod: app, container: ambassador, contains: '"GET / HTTP/1.1" 200'}}
  - assert: {logs: {pod: web, contains: '"GET / HTTP/1.0" 200'}}
