apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-own-page
  description: nginx serves the page of a ConfigMap, and later its new version.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {index.html: "<h1>one</h1>"}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}]
          volumes: [{name: site, configMap: {name: site}}]
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - wait: {exec-in: {pod: web, command: [curl, -s, localhost], stdout: {equals: "<h1>one</h1>"}}, within: 5s}
  - patch: {object: configmap/default/site, with: {data: {index.html: "<h1>two</h1>"}}}
  - wait: {exec-in: {pod: web, command: [curl, -s, localhost], stdout: {equals: "<h1>two</h1>"}}, within: 2m}
