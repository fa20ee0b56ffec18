apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-balancing
  description: A Service spreads requests over all its pods.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
              - name: nginx
                image: "nginx:1.27"
                command: [sh, -c]
                args: ['hostname > /usr/share/nginx/html/index.html; exec nginx -g "daemon off;"']
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {object: deployment/default/web, shows: {READY: 3/3}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["sleep 3; for i in $(seq 40); do wget -qO- web; done | sort -u | wc -l"]
  - wait: {object: pod/default/client, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: client, equals: "3"}}
