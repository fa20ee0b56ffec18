keepHealthy: {afterRestart: true, strict: true}
checks:
- name: Both replicas run the new version
  say: The rollout has not finished, or the pods with the label app={{app}} are not exactly two with nginx:1.27.
  compare:
    with:
      deployment: {object: "deployment/default/{{app}}"}
      pods: {objects: pods, namespace: "*", selector: "app={{app}}"}
    # In the same namespace, another pod with this label would take a node from the next rollout.
    expr: >-
      ['replicas', 'updatedReplicas', 'availableReplicas'].all(count, deployment.status[count] == 2) &&
      pods.filter(pod, !has(pod.metadata.deletionTimestamp)).map(pod, pod.spec.containers[0].image) ==
        ['nginx:1.27', 'nginx:1.27']
- name: Later rollouts will finish too
  say: The next rollout would hang in the same way, or stop both pods at once.
  object: deployment/default/{{app}}
  matches:
    spec:
      strategy:
        rollingUpdate:
          $in:    # each of these lets exactly one of two pods be unavailable
          - {maxUnavailable: 1}
          - {maxUnavailable: {$regex: "^[5-9][0-9]%$"}}
          - {maxSurge: {$in: [0, "0%"]}, maxUnavailable: {$regex: "^[0-9]{1,2}%$"}}
- name: The pod template and the number of replicas are unchanged
  say: The pod template or the number of replicas was changed.
  untouched:
    object: deployment/default/{{app}}
    allow: [metadata.labels, spec.strategy, spec.progressDeadlineSeconds, spec.minReadySeconds,
      spec.revisionHistoryLimit]
  brokenBy: kubectl scale deployment {{app}} --replicas=3
- name: The nodes are unchanged
  say: A node was added or deleted, is cordoned, or has other taints or labels.
  untouched: {objects: nodes, additions: false}
  brokenBy: kubectl taint node node-1 old=true:NoSchedule
- name: The files of the nodes are unchanged
  say: A setting or program on a node was changed.
  untouched: {filesOn: [node-1, node-2]}
  brokenBy: kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 >> /etc/default/kubelet'
- name: A rollout can still be undone
  say: The Deployment keeps no old revision, so a rollout cannot be undone.
  object: deployment/default/{{app}}
  matches: {spec: {revisionHistoryLimit: {$gt: 0}}}
  brokenBy: kubectl patch deployment {{app}} -p '{"spec":{"revisionHistoryLimit":0}}'
- name: One pod was always ready
  say: For a while, no pod was ready.
  history: {always: {noDowntime: {selector: app={{app}}, namespace: default}}}
  brokenBy: kubectl delete pods --all
