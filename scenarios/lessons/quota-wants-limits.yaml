# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: quota-wants-limits
  description: A ResourceQuota rejects pods without limits until a LimitRange gives them defaults.
  labels: {suite: lessons, topic: access, featured: "true"}
spec:
  question: Why does a ResourceQuota reject my pods although none of it is used?
  answer: >-
    A quota on limits.cpu rejects every pod that sets no CPU limit, so the Deployment stays without pods. A LimitRange
    gives them a default, and the next attempt of the ReplicaSet succeeds.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply: {apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {limits.cpu: "2"}}}
  - wait: {object: resourcequota/default/team, matches: {status: {used: {limits.cpu: "0"}}}, within: 30s}
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: alone}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
    refused: {code: 403, message: 'pods "alone" is forbidden: failed quota: team: must specify limits.cpu for: nginx'}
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
  - wait: {events: {reason: FailedCreate, message: "is forbidden: failed quota: team: must specify limits.cpu for: nginx", count: {$gte: 1}}, within: 30s}
  - wait: {object: deployment/default/web, shows: {AVAILABLE: 0, UP-TO-DATE: 0}, within: 1s}
  - wait:
      objects: replicasets
      selector: app=web
      matches: {status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: {$regex: "failed quota: team: must specify limits.cpu for: nginx"}}]}}
      count: 1
      within: 1s
  - apply: {apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 17m}
  - wait: {objects: pods, selector: app=web, expr: "objects.all(p, p.spec.containers[0].resources == {'limits': {'cpu': '500m'}, 'requests': {'cpu': '500m'}})", within: 1s}
  - wait: {object: resourcequota/default/team, matches: {status: {used: {limits.cpu: {$gt: "0"}}}}, within: 30s}
  - eventually: {object: resourcequota/default/team, matches: {status: {used: {limits.cpu: "1"}}}}
