apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: handover}
spec:
  steps:
  - wait: {objects: nodes, condition: Ready, count: 3, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: paint}, data: {COLOUR: teal}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: counter}
        spec:
          volumes: [{name: data, emptyDir: {}}]
          containers:
          - name: main
            image: busybox:1.36
            envFrom: [{configMapRef: {name: paint}}]
            volumeMounts: [{name: data, mountPath: /data}]
            command: [sh, -c, 'i=0; while true; do i=$((i+1)); echo $i; sleep 2; done']
      - apiVersion: v1
        kind: Pod
        metadata: {name: crash}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sh, -c, echo dying; exit 3]}]}
      - {apiVersion: v1, kind: Pod, metadata: {name: typo}, spec: {containers: [{name: main, image: ngnix}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: wrong}, spec: {containers: [{name: main, image: nginx, command: [ngnix]}]}}
  - wait: {object: pod/counter, condition: Ready, within: 60s}
  - exec-in: {pod: counter, command: [sh, -c, echo one > /data/file; echo two > /tmp/file]}
  - patch: {object: configmap/paint, with: {data: {COLOUR: red}}}
  - sleep: 17m
