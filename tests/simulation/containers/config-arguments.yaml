apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-arguments
  description: The kubelet expands variables in round brackets; without a shell nobody expands the others.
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
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [echo]
            args: ["$(URL)", $HOST, "$(NONE)", "$$(HOST)"]
            env: [{name: HOST, value: db}, {name: URL, value: "tcp://$(HOST)"}]
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "tcp://db $HOST $(NONE) $(HOST)"}}
