apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-own-config
  description: A configuration moves nginx to another port and answers by itself.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: conf}
        data:
          default.conf: |
            server {
              listen 8080;
              location /healthz { return 200 "fine\n"; }
            }
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers:
          - name: nginx
            image: "nginx:1.27"
            readinessProbe: {httpGet: {path: /healthz, port: 8080}}
            volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]
          volumes: [{name: conf, configMap: {name: conf}}]
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - exec-in: {pod: web, command: [curl, -s, "localhost:8080/healthz"], stdout: {equals: fine}}
  - exec-in: {pod: web, command: [curl, -s, localhost], exitCode: 7}
