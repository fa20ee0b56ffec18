keepHealthy: {afterRestart: true, strict: true}
checks:
- name: As many replicas run as fit
  say: The Deployment {{app}} does not have as many ready replicas as fit.
  points: 2
  object: deployment/default/{{app}}
  matches: {spec: {replicas: 6}, status: {availableReplicas: 6}}
- name: You know why the rest of the memory is of no use
  say: Your answer about the rest of the memory is wrong or missing.
  question:
    ask: Even then, the nodes without a taint have 6Gi free. Why does no further replica fit?
    right: No single node has 3Gi of it.
    wrong: [The CPUs are used up., The scheduler keeps a reserve., The pods use more than they request.]
- name: No pod was unschedulable
  say: A pod found no node.
  history: {never: {objects: pods, namespace: "*", condition: PodScheduled=False, count: {$gte: 1}}}
  brokenBy: kubectl scale deployment {{app}} --replicas=7
- name: No autoscaler changes the number of replicas
  say: A HorizontalPodAutoscaler can remove replicas, or add pods that would find no node.
  objects: horizontalpodautoscalers
  namespace: default
  matches: {spec: {scaleTargetRef: {name: {{app}}}}}
  expr: self.spec.minReplicas != 6 || self.spec.maxReplicas != 6
  count: 0
  brokenBy: kubectl autoscale deployment {{app}} --min=6 --max=7
- name: Only the number of replicas has changed
  say: More than the number of replicas was changed.
  untouched: {object: deployment/default/{{app}}, allow: [spec.replicas], always: true}
  brokenBy: kubectl set resources deployment {{app}} --requests=memory=1Gi
- name: The pods are unchanged
  say: A pod of {{app}} was changed, perhaps only for a moment or by a rollout restart.
  # The hash in a pod's name is long and has no vowels, unlike the name of a test workload.
  history:
    always:
      objects: pods
      namespace: default
      matches: {metadata: {generateName: {$regex: "^{{app}}-[^-aeiou]{6,}-$"}}}
      expr: >-
        size(self.spec.tolerations) != 2 || has(self.spec.activeDeadlineSeconds) || has(self.metadata.annotations) ||
        !has(self.metadata.labels.app) || self.metadata.labels.app != '{{app}}' ||
        !self.metadata.labels.all(key, key in ['app', 'pod-template-hash'] || key.startsWith('topology.kubernetes.')) ||
        self.spec.containers.exists(c,
          c.image != 'nginx:1.27' || c.resources != {'requests': {'cpu': '250m', 'memory': '3Gi'}})
      count: 0
  brokenBy: kubectl label pods --all old=yes
- name: The nodes are unchanged
  say: A node or its taint was changed, added or deleted, perhaps only for a moment.
  untouched: {objects: nodes, additions: false, always: true}
  brokenBy: kubectl taint node gpu-1 gpu-
- name: The files of the nodes are unchanged
  say: A file on a node was changed.
  untouched: {filesOn: [small-1, small-2, large-1, gpu-1]}
  brokenBy: kubeloop ssh small-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 >> /etc/default/kubelet'
