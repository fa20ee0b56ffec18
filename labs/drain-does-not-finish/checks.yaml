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
- name: The node is still running
  say: The kubelet or containerd of {{node}} is stopped or disabled.
  onNode:
    node: {{node}}
    run: for unit in kubelet containerd; do systemctl is-active $unit && systemctl is-enabled $unit || exit 1; done
  brokenBy: kubeloop ssh {{node}} -- systemctl stop kubelet
