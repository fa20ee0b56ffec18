apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-http-echo
  description: An echo server answers with its argument.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: echo, labels: {app: echo}}
        spec: {containers: [{name: main, image: "hashicorp/http-echo:1.0", args: [-text=blue]}]}
      - {apiVersion: v1, kind: Service, metadata: {name: echo}, spec: {selector: {app: echo}, ports: [{port: 80, targetPort: 5678}]}}
  - wait: {reachable: {service: echo}, within: 60s}
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: smoke}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers: [{name: main, image: "curlimages/curl:8.10.1", args: [-fsS, "http://echo.default.svc"]}]
  - wait: {object: job/default/smoke, condition: Complete, within: 2m}
  - wait: {object: job/default/smoke, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=smoke, equals: blue}}
