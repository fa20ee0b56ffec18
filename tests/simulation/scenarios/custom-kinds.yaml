# Custom kinds with the names of built-in ones, without a namespace, and in several versions, in every kind of step.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: custom-kinds}
spec:
  cluster: {nodes: 1}
  templates:
    job: {apiVersion: example.com/v1, kind: Job, metadata: {labels: {made: many}}, spec: {size: 1}}
  steps:
  - always: {objects: jobs, count: 0}
  - always: {objects: nodes, count: 1}
  - eventually: {objects: jobs.example.com, count: 4}
  - never: {objects: nodes.example.com, expr: size(objects) > 1}
  - assert: {object: job.example.com/first, absent: true}
  - apply:
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: jobs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Job, plural: jobs, shortNames: [xj]}
        versions:
        - &v1
          name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
          subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}
        - {<<: *v1, name: v1beta1, storage: false}
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: nodes.example.com}
      spec: {group: example.com, scope: Cluster, names: {kind: Node, plural: nodes}, versions: [*v1]}
    - {apiVersion: example.com/v1beta1, kind: Job, metadata: {name: first}, spec: {size: 1}}
    - {apiVersion: example.com/v1, kind: Node, metadata: {name: node-1}, spec: {size: 1}}
  - apply: {apiVersion: example.com/v1, kind: Job, metadata: {name: first}, spec: {size: 1, colour: teal}}
  - scale: {object: xj/first, replicas: 3}
  - assert: {object: xj/first, matches: {apiVersion: example.com/v1, spec: {size: 3, colour: teal}}}
  - assert: {object: jobs.v1beta1.example.com/first, matches: {apiVersion: example.com/v1beta1}}
  - patch: {object: node.example.com/node-1, subresource: status, with: {status: {conditions: [{type: Ready, status: "True"}]}}}
  - sustained: {object: node.example.com/node-1, condition: Ready, for: 1s, within: 30s}
  - create: {template: job, count: 3}
  - wait: {objects: xj, count: 4, within: 10s}
  - delete: {objects: xj, selector: made=many}
  - underFaults: false
    load: {template: job, name: "brief-{i}", rate: 5/s, for: 1s, lifetime: 200ms}
  - wait: {objects: xj, count: 1, within: 10s}
  - assert: {cannot: {user: jane, verb: get, resource: [xj, xj/status], namespace: default}}
  - delete: {object: crd/jobs.example.com}
  - wait: {object: crd/jobs.example.com, absent: true, within: 60s}
  - assert: {objects: xj, count: 0}
  - apply: {apiVersion: example.com/v1, kind: Job, metadata: {name: late}}
    refused: {code: 404, message: no matches for kind}
  checks:
  - {name: order, order: [{object: xj/first, created: true}, {object: xj/job-1, deleted: true}, {object: xj/first, deleted: true}]}
  - {name: writes, writes: {by: kubeloop, resource: nodes.example.com, count: 2}}
