apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-adapter
  description: An adapter turns lines of CSV into metrics.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['for n in 10 20 30; do echo "queue,$n" >> /data/raw; sleep 3; done; sleep 3600']
            volumeMounts: [{name: data, mountPath: /data}]
          - name: adapter
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              tail -n+1 -F /data/raw 2>/dev/null | while IFS=, read -r name value; do
                echo "app_${name}_total $value"
              done
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, emptyDir: {}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {logs: {pod: app, container: adapter, equals: "app_queue_total 10\napp_queue_total 20\napp_queue_total 30"}, within: 20s}
