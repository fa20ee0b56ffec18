keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The class names gVisor
  say: There is no RuntimeClass sandbox that has the handler of gVisor.
  object: runtimeclass/sandbox
  matches: {handler: "{{handler}}"}
- name: The class selects the right node
  say: The RuntimeClass sandbox does not send every pod to the node with gVisor and keep it there.
  points: 2
  compare:
    with:
      sandbox: {object: runtimeclass/sandbox}
      nodes: {objects: nodes}
      node: {object: "node/{{node}}"}
    expr: >-
      nodes.filter(n, sandbox.scheduling.nodeSelector.all(key, value, n.metadata.labels[?key] == optional.of(value)))
        .map(n, n.metadata.name) == ['{{node}}'] &&
      node.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule' ||
        sandbox.scheduling.?tolerations.orValue([]).exists(t, !has(t.tolerationSeconds) &&
          t.?key.orValue(taint.key) == taint.key && t.?effect.orValue(taint.effect) == taint.effect &&
          (t.?operator.orValue('') == 'Exists' || t.?value.orValue('') == taint.?value.orValue(''))))
- name: Both replicas run in the sandbox
  say: runner does not have 2 ready pods that were started with the present class sandbox, or a pod with its label runs outside the sandbox.
  points: 2
  compare:
    with:
      sandbox: {object: runtimeclass/sandbox}
      runner: {object: "deployment/{{ns}}/runner"}
      pods: {objects: pods, namespace: "{{ns}}", selector: "app=runner,pod-template-hash"}
      labeled: {objects: pods, namespace: "*", selector: app=runner}
    # A pod keeps its handler when the class is replaced, also if its containers restart. The times have whole seconds.
    expr: >-
      runner.spec.template.spec.runtimeClassName == 'sandbox' &&
      labeled.all(pod, pod.spec.?runtimeClassName.orValue('') == 'sandbox' || has(pod.metadata.deletionTimestamp) ||
        pod.status.phase != 'Running') &&
      pods.filter(pod, pod.spec.?runtimeClassName.orValue('') == 'sandbox' && !has(pod.metadata.deletionTimestamp) &&
        pod.status.?containerStatuses.orValue([]).exists(c, c.ready) &&
        (pod.metadata.creationTimestamp >= sandbox.metadata.creationTimestamp ||
          pod.status.conditions.exists(c, c.type == 'PodReadyToStartContainers' &&
            c.lastTransitionTime > sandbox.metadata.creationTimestamp))).size() == 2
- name: Only the runtime class has changed
  say: The Deployment was deleted, or changed in more than its runtime class.
  untouched: {object: "deployment/{{ns}}/runner", allow: [spec.template.spec.runtimeClassName]}
  brokenBy: "kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {nodeName: {{node}}}}}'"
- name: The other nodes are unchanged
  say: A node without gVisor was changed or deleted.
  untouched:
    objects: nodes
    except: ["{{node}}"]
    always: true
    annotations: false
    allow: [metadata.annotations.node.alpha, metadata.annotations.volumes, metadata.annotations.csi]  # by Kubernetes
  brokenBy: kubectl label node node-1 sandbox=true
- name: The nodes' files are unchanged
  say: A configuration file of a node was added, changed or removed.
  untouched: {filesOn: [node-1, node-2, node-3]}
  brokenBy: kubeloop ssh {{node}} -- sed -i s/runsc.v1/runc.v2/ /etc/containerd/config.toml
