# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: a ReplicaSet knows its pods by their names. Truth: it counts the pods that match its selector. A
# pod that loses the label is let go and replaced; a pod that gets the label is adopted, and one too many is deleted.
# That is why a selector cannot be changed, and must match the pod template.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: labels-decide-who-owns-a-pod
  description: Pods are adopted, released and deleted because of a label; invalid selectors are rejected.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web-mine, labels: {app: web}}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
  - wait: {object: pod/default/web-mine, condition: Ready, within: 30s}
  - apply:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: replicaset/default/web, shows: {DESIRED: 3, CURRENT: 3, READY: 3}, within: 30s}
  - name: the bare pod was adopted, so two new ones were enough
    assert: {object: pod/default/web-mine, matches: {metadata: {ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}}}
  - assert: {objects: pods, count: 3}
  - name: kubectl label pod web-mine app-
    patch: {object: pod/default/web-mine, with: {metadata: {labels: {app: null}}}}
  - wait: {objects: pods, condition: Ready, count: 4, within: 30s}
  - assert: {object: pod/default/web-mine, shows: {STATUS: Running}, matches: {metadata: {ownerReferences: null}}}
  - assert: {objects: pods, selector: app=web, count: 3}
  - name: kubectl label pod web-mine app=web
    patch: {object: pod/default/web-mine, with: {metadata: {labels: {app: web}}}}
  - wait: {objects: pods, count: 3, within: 60s}
  - assert: {object: replicaset/default/web, event: {reason: SuccessfulDelete, message: "Deleted pod: web-", count: 1}}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - patch: {object: deployment/default/shop, with: {spec: {selector: {matchLabels: {app: store}}, template: {metadata: {labels: {app: store}}}}}}
    refused: {code: 422, message: field is immutable}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: typo}
      spec:
        selector: {matchLabels: {app: typo}}
        template:
          metadata: {labels: {app: tpyo}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
    refused: {code: 422, message: "`selector` does not match template `labels`"}
