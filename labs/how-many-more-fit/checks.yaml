keepHealthy: {afterRestart: true, strict: true}
checks:
- name: As many replicas run as fit
  say: The Deployment {{app}} does not have as many ready, unchanged replicas as fit.
  points: 2
  compare:
    with:
      app: {object: deployment/default/{{app}}}
      pods: {objects: pods, namespace: default, selector: "app={{app}},pod-template-hash"}
    expr: >-
      app.spec.replicas == 6 && app.status.availableReplicas == 6 &&
      pods.filter(pod, size(pod.spec.tolerations) == 2 && !has(pod.spec.activeDeadlineSeconds) &&
        pod.metadata.labels.all(key, key in ['app', 'pod-template-hash'] || key.startsWith('topology.kubernetes.')) &&
        pod.spec.containers.all(c,
          app.spec.template.spec.containers.exists(want, c.image == want.image && c.resources == want.resources))
      ).size() >= 6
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
- name: The nodes are unchanged
  say: A node or its taint was changed, added or deleted, perhaps only for a moment.
  untouched: {objects: nodes, additions: false, always: true}
  brokenBy: kubectl taint node gpu-1 gpu-
- name: The files of the nodes are unchanged
  say: A file on a node was changed.
  untouched: {filesOn: [small-1, small-2, large-1, gpu-1]}
  brokenBy: kubeloop ssh small-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 >> /etc/default/kubelet'
