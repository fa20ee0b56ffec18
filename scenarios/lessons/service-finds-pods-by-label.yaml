# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: service-finds-pods-by-label
  description: A Service with a mistyped selector has no endpoints until the selector is corrected.
  labels: {suite: lessons, topic: networking}
spec:
  question: Why does my Service have no endpoints, although the Deployment of the same name has Ready pods?
  answer: >-
    A Service finds pods only by its selector, not by its name, and a mistyped selector causes no error. When the
    selector matches the labels of the pods, they become its endpoints.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - apply: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: wbe}, ports: [{port: 80}]}}
  - wait: {object: endpoints/default/web, within: 10s}
  - assert: {object: endpoints/default/web, shows: {ENDPOINTS: <none>}}
  - wait: {objects: endpointslices, selector: kubernetes.io/service-name=web, matches: {endpoints: [{}]}, count: 0, within: 1s}
  - patch: {object: service/default/web, with: {spec: {selector: {app: web}}}}
  - wait: {object: endpoints/default/web, matches: {subsets: [{addresses: [{}], ports: [{port: 80}]}]}, within: 10s}
  - eventually: {object: endpoints/default/web, matches: {subsets: [{addresses: [{}, {}]}]}}
  - wait: {reachable: {service: default/web}, within: 1s}
