apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-broken-config
  description: A misspelt directive keeps nginx from starting.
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
              rooot /srv;
            }
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]
          volumes: [{name: conf, configMap: {name: conf}}]
  - wait: {object: pod/default/web, event: {reason: BackOff}, within: 60s}
  - assert: {logs: {pod: web, contains: 'unknown directive "rooot" in /etc/nginx/conf.d/default.conf:3'}}
