apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-nslookup
  description: An init container waits until a Service has a name.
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
          initContainers:
          - name: wait
            image: "busybox:1.28"
            command: [sh, -c]
            args:
            - |
              ns=$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace)
              until nslookup db.$ns.svc.cluster.local; do echo waiting for db; sleep 2; done
          containers: [{name: main, image: "busybox:1.36", command: [sh, -c], args: ["echo running; sleep 3600"]}]
  - sleep: 30s
  - wait: {object: pod/default/app, shows: {STATUS: "Init:0/1"}, within: 60s}
  - assert: {logs: {pod: app, container: wait, contains: [waiting for db, "can't resolve 'db.default.svc.cluster.local'"]}}
  - apply: {inline: [{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}]}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {logs: {pod: app, equals: running}, within: 5s}
