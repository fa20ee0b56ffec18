# expect: warning KL219 16:27 a pod with resourceClaims stays Pending in this cluster
# expect: warning KL219 24:75 a pod with resourceClaims stays Pending in this cluster
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: a, labels: {app: a}}
        spec:
          containers: [{name: c, image: "a:1"}]
          affinity: {podAntiAffinity: {}}
          resourceClaims: [{name: gpu, resourceClaimName: gpu}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: b}
        spec:
          selector: {matchLabels: {app: b}}
          template:
            metadata: {labels: {app: b}}
            spec: {containers: [{name: c, image: "b:1"}], resourceClaims: [{name: gpu, resourceClaimName: gpu}]}
  - wait: {object: pod/default/a, condition: Ready, within: 30s}
