apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: downward-env
  description: A pod learns its name, node and address.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: me}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['echo "$POD in $NS on $NODE"; [ "$IP" = "$(hostname -i)" ] && echo same address']
            env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NS, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  - wait: {object: pod/default/me, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: me, equals: "me in default on node-1\nsame address"}}
