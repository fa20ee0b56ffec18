# Every key of the language there is in virtual time, and nothing to say against it: the schema test reads it too.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: everything, description: all of it, labels: {suite: lint}}
spec:
  question: What can a scenario say?
  answer: All of this.
  seed: 9
  shuffle: 4
  times: [virtual]
  horizon: 2h
  restless: true
  matrix: {replicas: [1, 3], image: ["nginx:1.26", "nginx:1.27"]}
  templates:
    small: {apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: "${image}"}]}}
  cluster:
    nodes: 3
    nodePools:
    - name: big
      count: 4
      zones: [a, b]
      region: north
      capacity: {cpu: 8, memory: 32Gi, pods: 50, example.com/gpu: 2}
      labels: {disk: ssd}
      taints: [{key: only, value: big, effect: NoSchedule}]
      devices: [{driver: gpu.example.com, count: 2, attributes: {model: large}, capacity: {memory: 40Gi}}]
    components:
      scheduler: {start: false, flags: {leader-elect: false}, config: {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration}}
      kubelet-sim: {flags: {node-lease-renew-interval: 10s}}
      controller-manager: {flags: {node-monitor-period: 5s}}
      apiserver: {flags: {event-ttl: 1h}}
    behaviours:
    - {image: "nginx:*", pull: 2s, run: forever, stop: 1s, liveness: ok, readiness: ok, startup: ok}
    kubeProxyDelay: 2s
    podStart: full
    pace: real
    realTimings:
      default-not-ready-toleration-seconds: 10s
      default-unreachable-toleration-seconds: 10s
      node-lease-renew-interval: 1s
      node-monitor-grace-period: 5s
      node-monitor-period: 500ms
      node-startup-grace-period: 5s
  faults:
  - {at: 10m, node: node-2, kind: stop, for: 30s}
  - {at: 11m, node: node-2, kind: flap, every: 4s, for: 30s}
  - {at: 12m, component: scheduler, kind: clock-skew, by: 3s, behind: true, for: 30s}
  - {at: 13m, component: kubelet-sim, kind: kill, atWrite: 3, arrives: true}
  - {at: 14m, component: kubelet-sim, kind: kill, atTurn: 30}
  - {at: 15m, api: scheduler, kind: conflict, rate: 0.2, resource: pods, for: 30s}
  - {at: 16m, watch: controller-manager, kind: stale, events: 5, by: 3s, for: 30s}
  - {at: 17m, disk: power-cut, atCall: 2, carriedOut: true}
  setup:
  - sleep: 1s
  steps:
  - component: {start: scheduler}
  - apply: {file: [everything-manifest.yaml], namespace: default}
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: a, image: "nginx:1.27"}]}
  - create: {template: small, name: "small-{i}", namespace: default, count: 10, set: {"metadata.labels.app": small}}
  - load:
      object: {apiVersion: v1, kind: ConfigMap, data: {a: b}}
      name: "churn-{i}"
      namespace: default
      set: {data.a: "{i}"}
      rate: 5/s
      distribution: poisson
      for: 20s
      lifetime: 5s±1s
      background: true
  - load: {template: small, name: "more-{i}", rate: 1/s, for: 3s, as: ann}
  - wait: {say: the web is up, object: deployment/default/web, condition: Available, matches: {status: {readyReplicas: {$gte: 1}}}, within: 60s}
  - wait: {objects: pods, namespace: default, selector: app=web, count: {$gt: 0}, condition: Ready, within: 60s}
    at: 1m
    name: pods are ready
    underFaults: false
  - assert: {object: deployment/default/web, event: {reason: ScalingReplicaSet, message: Scaled, count: 1}}
  - wait: {placement: {selector: app=web, namespace: default, on: {disk: ssd}, notOn: node-1}, within: 1m}
  - wait: {placement: {selector: app=web, spread: {topologyKey: zone, maxSkew: 1}, sameNode: false, differentNodes: true}, within: 1m}
  - assert: {events: {namespace: default, reason: Scheduled, message: assigned, regarding: deployment/default/web, count: 0}}
  - eventually:
      order:
      - {object: deployment/default/web, created: true}
      - {object: deployment/default/web, condition: Available}
      - {object: deployment/default/web, matches: {status: {replicas: 2}}}
      - {object: deployment/default/web, event: {reason: ScalingReplicaSet}}
      - {object: deployment/default/web, deleted: true}
      - {object: deployment/default/web, absent: true}
  - always: {noDowntime: {service: default/web, minReady: 1}, for: 30s}
  - always: {noDowntime: {selector: app=web, namespace: default}}
  - never: {object: pod/default/small-1, absent: true, for: 5s}
  - always: {object: service/default/web}
  - eventually: {object: deployment/default/web}
  - sustained: {object: deployment/default/web, condition: Available, for: 5s, within: 1m}
  - sustained: {reachable: {service: web}, for: 5s, within: 1m}
  - exec-in: {pod: small-1, namespace: default, container: main, command: [cat], stdin: a, within: 5s, exitCode: 0, stdout: {equals: a}, stderr: {lacks: b}}
  - explain: {pod: small-1, namespace: default, node: node-1, allFilters: true, wouldFit: true, output: json}
  - explain: {selector: app=web, contains: a, lacks: b, equals: a, matches: a}
  - wait: {exec-in: {selector: app=web, command: ["true"]}, within: 1m}
  - wait: {logs: {selector: app=web, container: main, previous: false, tail: 5, contains: a, lacks: [b], equals: a, matches: a}, within: 1m}
  - assert: {cannot: {user: jane, verb: get, resource: secrets}}
  - always: {reaches: {pod: small-1, to: "web:80", blocked: true, reason: NetworkPolicy}}
  - assert: {writes: {by: scheduler, verb: create, resource: pods, count: {$lt: 1000}}}
  - assert: {latency: {from: created, to: ready, of: {selector: app=web, namespace: default}, p50: 20s, p90: "<30s", p99: 1m, max: 2m}}
  - wait: {object: deployment/default/web, shows: {READY: 2/2, UP-TO-DATE: {$gte: 1}}, notBefore: 1s, within: 60s}
  - always: {object: deployment/default/web, unchanged: [metadata.uid, "spec.template.spec.containers[0].image"]}
  - patch: {object: deployment/default/web, with: {spec: {paused: false}}}
  - patch: {object: deployment/default/web, subresource: status, with: {status: {replicas: 2}}}
  - patch: {object: deployment/default/web, with: {metadata: {resourceVersion: "1"}}}
    refused: {code: 409, message: the object has been modified}
  - delete: {object: pod/default/small-2, evict: true}
  - scale: {object: deployment/default/web, replicas: "${replicas}"}
  - undo: {object: deployment/default/web, toRevision: 1}
  - node: {stop: node-3}
  - node: {start: node-3}
  - component: {kill: scheduler, at: before-bind}
  - fault: {node: big-1, kind: flap, every: 5s, for: 30s}
  - fault: {component: scheduler, kind: clock-skew, by: 10s, behind: true, for: 30s}
  - fault: {component: kubelet-sim, kind: kill, atWrite: 2, arrives: true}
  - fault: {component: kubelet-sim, kind: kill, atTurn: 20}
  - fault: {api: scheduler, kind: delay, by: 1s, rate: 0.5, resource: pods, for: 30s}
  - fault: {watch: scheduler, kind: stale, events: 10, for: 30s}
  - fault: {disk: power-cut, atCall: 5, carriedOut: true}
  - heal: {within: 5m}
  - drain: {node: node-1, within: 1m, blocked: false}
  - delete: {object: deployment/default/web, gracePeriodSeconds: 5, propagationPolicy: Foreground}
  - delete: {objects: pods, namespace: default, selector: app=small}
  - barrier: {quiet: 1s, within: 1m}
  - diagnose: {quiet: 1s, within: 1m, mayFail: true, ignore: [{rule: probe-port, kind: Pod, name: a, namespace: b, reason: c}]}
  - kubectl: get pods
  - kubectl: {command: [apply, -f, a.yaml], files: {a.yaml: ""}, stdin: a, within: 1m, exitCode: 1, stdout: {equals: ""}, stderr: {contains: "no objects"}}
  - sleep: 500ms
  - scheduling-rules: {skip: [whole-gangs], knownBugs: true, patience: 5s}
  - jobs: {file: everything-jobs.csv, for: [kueue, volcano], quiet: 1s, requeueDelay: 2s}
  checks:
  - {name: gone, points: 2, object: deployment/default/web, absent: true, within: 1m, sustained: 10s}
  - controlLoops: {actor: operator, without: [fight, denied]}
