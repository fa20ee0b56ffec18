apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: ask-the-runtime
  description: The kubelet of a node is silent. Its script adds the reasons.
spec:
  cluster: {nodes: 2}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - wait: {object: "serviceaccount/{{ns}}/default", within: 60s}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: orders, namespace: "{{ns}}"}
      spec:
        nodeName: node-2
        terminationGracePeriodSeconds: 1
        tolerations: [{operator: Exists}]
        containers:
        - {name: proxy, image: "nginx:1.27"}
        - {name: worker, image: "busybox:1.36", command: [sh, -c, "echo batch {{code}} begins; sleep infinity"]}
  - sleep: 5m
  - node: {stop: node-2}
  - sleep: 3m
  - assert: {object: node/node-2, condition: Ready=Unknown}
