apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: collect-evidence
  description: A container crashes once, a pod that cannot be pulled is deleted, and one worker is busy.
spec:
  cluster:
    nodes: 1
    behaviours: [{image: "acme/worker-{{busy}}:*", cpu: 740m}]
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: importer, namespace: {{ns}}}
      data:
        run.sh: |
          echo "INFO importer started"
          if [ -e /state/skip ]; then echo "INFO waiting for orders"; exec sleep infinity; fi
          echo "WARN the queue is long"
          sleep 180
          echo yes > /state/skip
          echo "FATAL order {{order}} has no address"
          echo "INFO shutting down"
          exit 3
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: importer, namespace: {{ns}}}
      spec:
        containers:
        - name: app
          image: "busybox:1.36"
          command: [sh, /app/run.sh]
          volumeMounts: [{name: app, mountPath: /app}, {name: state, mountPath: /state}]
        volumes: [{name: app, configMap: {name: importer}}, {name: state, emptyDir: {}}]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: north, namespace: {{ns}}}
      spec:
        containers: [{name: app, image: "acme/worker-north:1.0"}]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: south, namespace: {{ns}}}
      spec:
        containers: [{name: app, image: "acme/worker-south:1.0"}]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: west, namespace: {{ns}}}
      spec:
        containers: [{name: app, image: "acme/worker-west:1.0"}]
  - sleep: 2m
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: {{gone}}, namespace: {{ns}}}
      spec:
        containers: [{name: app, image: "busybox:1.63"}]
  - sleep: 1m
  - delete: {object: pod/{{ns}}/{{gone}}}
  - sleep: 9m
  - assert: {logs: {namespace: {{ns}}, pod: importer, previous: true, contains: FATAL}}
  - assert: {object: pod/{{ns}}/{{gone}}, absent: true}
