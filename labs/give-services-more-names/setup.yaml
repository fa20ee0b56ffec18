apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: give-services-more-names
  description: An application and a client; CoreDNS has its usual Corefile.
spec:
  cluster: {nodes: 2}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=web"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: {{ns}}}
      spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: client, namespace: {{ns}}}
      spec:
        terminationGracePeriodSeconds: 1
        containers: [{name: client, image: "busybox:1.36", command: [sleep, infinity]}]
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: team-2}}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: s3, namespace: team-2}
      spec: {ports: [{port: 80}]}
  # The real kubeadm gives CoreDNS these probes, but the simulated one does not.
  - patch:
      object: deployment/kube-system/coredns
      with:
        spec:
          template:
            spec:
              containers:
              - name: coredns
                livenessProbe:
                  httpGet: {path: /health, port: 8080}
                  initialDelaySeconds: 60
                  timeoutSeconds: 5
                  failureThreshold: 5
                readinessProbe:
                  httpGet: {path: /ready, port: 8181}
  - wait: {object: deployment/kube-system/coredns, rolledOut: true, within: 3m}
  - wait: {objects: pods, namespace: {{ns}}, condition: Ready, count: 2, within: 3m}
  - sleep: 5m
  - assert: {reaches: {pod: client, namespace: {{ns}}, to: "web:80"}}
