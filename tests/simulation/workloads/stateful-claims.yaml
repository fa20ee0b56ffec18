# yaml-language-server: $schema=../../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: stateful-claims
  description: Claims follow the retention policy as it changes, and minReadySeconds delays the next member.
  labels: {suite: workloads}
spec:
  times: [virtual]
  cluster: {nodes: 2}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 3
        minReadySeconds: 20
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: main, image: "nginx:1.26"}]}
  - wait: {object: pod/db-1, notBefore: 20s, within: 60s}
  - wait: {object: statefulset/db, matches: {status: {availableReplicas: 3}}, within: 2m}
  - scale: {object: statefulset/db, replicas: 2}
  - wait: {object: pod/db-2, absent: true, within: 60s}
  - patch: {object: statefulset/db, with: {spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}}}}
  - wait: {object: pvc/data-db-1, matches: {metadata: {ownerReferences: [{kind: StatefulSet}]}}, within: 10s}
  - scale: {object: statefulset/db, replicas: 1}
  - wait: {object: pvc/data-db-1, absent: true, within: 60s}
  - delete: {object: statefulset/db}
  - wait: {object: pvc/data-db-0, absent: true, within: 60s}
  - assert: {object: pvc/data-db-2, matches: {metadata: {deletionTimestamp: null}}}
