apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-deletion
  description: A pod that ignores SIGTERM leaves its Service, and is killed at the end of its grace period.
spec:
  cluster: {nodes: 1}
  steps:
  - name: The pod and its Service are created
    apply:
      inline:
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: {{pod}}, labels: {app: web}, annotations: {kubeloop.dev/stop: ignore}}
        spec: {terminationGracePeriodSeconds: {{grace}}, containers: [{name: app, image: "acme/web:1.0"}]}
  - name: The Service sends traffic to the pod
    wait: {reachable: {service: web}, within: 30s}
  - name: Somebody deletes the pod; the API server only marks it as Terminating
    delete: {object: pod/{{pod}}}
  - name: At once, its endpoint is no longer ready
    wait: {objects: endpointslices, matches: {endpoints: [{conditions: {ready: false, terminating: true}}]}, count: 1, within: 1s}
  - name: The program ignores SIGTERM, and is killed after {{grace}} seconds (exit code 137)
    wait: {object: pod/{{pod}}, matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 137}}}]}}, notBefore: 18s, within: 70s}
  - name: The kubelet removes the pod from the API
    wait: {object: pod/{{pod}}, absent: true, within: 10s}
  - name: No controller owns the pod, so nothing replaces it
    sustained: {objects: pods, count: 0, for: 1m, within: 2m}
