apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-failing-probes
  description: A failing readiness probe stops the traffic; a failing liveness probe restarts the container.
spec:
  cluster: {nodes: 1}
  steps:
  - name: The pod and its Service are created
    apply:
      inline:
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      - apiVersion: v1
        kind: Pod
        metadata:
          name: {{pod}}
          labels: {app: web}
          annotations: {kubeloop.dev/readiness: fail 30s-90s, kubeloop.dev/liveness: fail 120s-}
        spec:
          containers:
          - name: app
            image: "acme/web:1.0"
            readinessProbe: {httpGet: {path: /ready, port: 80}, failureThreshold: {{failures}}}
            livenessProbe: {httpGet: {path: /alive, port: 80}, failureThreshold: {{failures}}}
  - name: The pod is ready and gets traffic
    wait: {reachable: {service: web}, within: 30s}
  - name: /ready fails {{failures}} times; the pod runs on, but is not ready
    wait: {object: pod/{{pod}}, shows: {STATUS: Running, READY: 0/1, RESTARTS: 0}, within: 90s}
  - name: The Service stops sending traffic to it
    wait: {objects: endpointslices, matches: {endpoints: [{conditions: {ready: false}}]}, count: 1, within: 5s}
  - name: One successful probe makes it ready again, without a restart
    wait: {object: pod/{{pod}}, shows: {READY: 1/1, RESTARTS: 0}, within: 90s}
  - name: /alive fails {{failures}} times; the kubelet restarts the container in the same pod
    wait: {object: pod/{{pod}}, shows: {RESTARTS: 1}, within: 2m}
