# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: a quota only refuses pods when it is used up. Truth: once a quota counts limits.cpu, every pod
# must set it, or it is refused. A Deployment then stays without pods, and its ReplicaSet says why. A LimitRange that
# sets default limits helps.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: quota-wants-limits
  description: A ResourceQuota rejects pods without limits until a LimitRange gives them defaults.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {limits.cpu: "2"}}}
  - wait: {object: resourcequota/default/team, matches: {status: {used: {limits.cpu: "0"}}}, within: 30s}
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
  - assert: {object: deployment/default/web, shows: {READY: 0/2, UP-TO-DATE: 0}}
  - assert:
      objects: replicasets
      selector: app=web
      matches: {status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: {$regex: "failed quota: team: must specify limits.cpu for: nginx"}}]}}
      count: 1
  - apply: {apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}
  - name: the ReplicaSet tries again by itself, after ever longer waits
    wait: {object: deployment/default/web, shows: {READY: 2/2}, within: 17m}
  - assert: {objects: pods, selector: app=web, matches: {spec: {containers: [{resources: {limits: {cpu: 500m}, requests: {cpu: 500m}}}]}}, count: 2}
  - wait: {object: resourcequota/default/team, matches: {status: {used: {limits.cpu: "1"}}}, within: 30s}
