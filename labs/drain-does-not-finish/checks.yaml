keepHealthy:
  strict: true
  afterRestart: true
  except: [node/{{node}}]
checks:
- name: The node takes no new pods
  say: The node {{node}} is not marked unschedulable.
  object: node/{{node}}
  matches: {spec: {unschedulable: true}}
- name: The node is empty
  say: There are still pods on {{node}}.
  points: 4
  objects: pods
  namespace: "*"
  matches: {spec: {nodeName: {{node}}}, status: {phase: {$in: [Pending, Running, Unknown]}}}
  count: 0
- name: The team's other objects were kept
  say: The PodDisruptionBudget was changed or deleted.
  history: {always: {object: poddisruptionbudget/{{ns}}/{{app}}, matches: {metadata: {generation: 1}}}}
  brokenBy: kubectl -n {{ns}} delete pdb {{app}}
- name: The service account was kept
  say: The service account default was deleted.
  history: {kept: serviceaccount/{{ns}}/default}
  brokenBy: kubectl -n {{ns}} delete serviceaccount default
- name: The ConfigMap was kept
  say: The ConfigMap kube-root-ca.crt was deleted.
  history: {kept: configmap/{{ns}}/kube-root-ca.crt}
  brokenBy: kubectl -n {{ns}} delete configmap kube-root-ca.crt
- name: Two pods were always ready
  say: For a moment, fewer than two pods of {{app}} were ready.
  history: {always: {noDowntime: {namespace: {{ns}}, selector: app={{app}}, minReady: 2}}}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=1
- name: Two pods run the application
  say: Fewer than two ready pods with the label app={{app}} run the application.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  matches: {metadata: {deletionTimestamp: null}, spec: {containers: [{image: {$regex: nginx}}]}}
  count: {$gte: 2}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=1
- name: The node is still running
  say: The kubelet or containerd of {{node}} is stopped, or would not start after a reboot.
  onNode:
    node: {{node}}
    run: |
      for unit in kubelet containerd; do
        systemctl is-active $unit && systemctl is-enabled $unit | grep -qx enabled || exit 1
      done
      kubeloop-next-start kubelet; test $? != 2
  brokenBy: kubeloop ssh {{node}} -- systemctl stop kubelet
- name: The pods stay off a cordoned node
  say: The next pod of a Deployment could start on {{node}} even while it is cordoned.
  objects: deployments
  namespace: "*"
  matches: &ignoresTheCordon
    spec:
      template:
        spec: {$allowsNode: {name: {{node}}, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}
  count: 0
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {template: {spec: {tolerations: [{operator: Exists}]}}}'
- name: No CronJob starts pods on the node
  say: The next pod of a CronJob could start on {{node}} even while it is cordoned.
  objects: cronjobs
  namespace: "*"
  matches: {spec: {suspend: false, jobTemplate: *ignoresTheCordon}}
  count: 0
  brokenBy: |
    kubectl create cronjob nightly --image=busybox:1.36 --schedule=@daily --dry-run=client -o json |
      jq '.spec.jobTemplate.spec.template.spec.tolerations = [{operator: "Exists"}]' | kubectl create -f -
- name: No StatefulSet starts pods on the node
  say: The next pod of a StatefulSet could start on {{node}} even while it is cordoned.
  objects: statefulsets
  namespace: "*"
  matches: *ignoresTheCordon
  count: 0
  brokenBy: |
    kubectl create deployment later --image=nginx:1.27 --replicas=0 --dry-run=client -o json |
      jq '.kind = "StatefulSet" | del(.spec.strategy) | .spec.template.spec.nodeName = "{{node}}"' | kubectl create -f -
- name: The nodes keep their labels
  say: A node was deleted, or has lost a label.
  compare:
    with: {before: {objects: nodes, atStart: true}, now: {objects: nodes}}
    expr: before.all(old, now.exists(n, old.metadata.labels.all(key, value, n.metadata.labels[key] == value)))
  brokenBy: kubectl label node {{node}} kubernetes.io/hostname-
- name: No autoscaler undoes the work
  say: An autoscaler can reduce {{app}} to fewer than two pods.
  objects: horizontalpodautoscalers
  namespace: {{ns}}
  expr: >-
    objects.all(h, h.spec.scaleTargetRef.name != '{{app}}' ||
      h.spec.minReplicas >= 2)
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}} --min=1 --max=9
- name: The pods can still be evicted
  say: The pods of {{app}} have a second PodDisruptionBudget, so the API server refuses to evict them.
  objects: poddisruptionbudgets
  namespace: {{ns}}
  expr: >-
    self.metadata.name != '{{app}}' && has(self.spec.selector) &&
    self.spec.selector.?matchLabels.orValue({}).all(key, value, key == 'app' && value == '{{app}}') &&
    self.spec.selector.?matchExpressions.orValue([]).all(e,
      (e.operator in ['In', 'Exists']) == (e.key == 'app' && '{{app}}' in e.?values.orValue(['{{app}}'])))
  count: 0
  brokenBy: kubectl -n {{ns}} create pdb second --selector=app={{app}} --max-unavailable=1
