apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: autoscaler-adds-no-node
  description: Pods fit on no template of the autoscaler, because of a taint and of a DaemonSet's share.
spec:
  cluster:
    nodePools:
    - {name: system, count: 1, capacity: {cpu: 1}}
    - name: batch
      max: 3
      bootTime: 5s
      capacity: {cpu: 4}
      taints: [{key: dedicated, value: batch, effect: NoSchedule}]
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: log-agent, namespace: kube-system}
      spec:
        selector: {matchLabels: {app: log-agent}}
        template:
          metadata: {labels: {app: log-agent}}
          spec:
            tolerations: [{operator: Exists}]
            containers: [{name: agent, image: "nginx:1.27", resources: {requests: {cpu: 500m}}}]
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: worker, image: "nginx:1.27", resources: {requests: {cpu: "4"}}}]
  - sleep: 12m
  - assert: {objects: pods, namespace: {{ns}}, condition: PodScheduled=False, count: 2}
