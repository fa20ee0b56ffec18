keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The old pod is gone permanently
  say: The kubelet of node-1 still has a pod besides time-sync, or does not run with its present settings.
  points: 2
  onNode:
    node: node-1
    # A kubelet that still has the manifest starts a removed pod again at once.
    run: |
      is_gone() { ! crictl pods | grep -e '-node-1 ' | grep -qv ' time-sync-node-1 '; }
      is_waiting() {
        for file in "$(yq .staticPodPath /var/lib/kubelet/config.yaml)"/*; do
          yq 'select(.kind == "Pod") | .metadata.name' "$file" 2> /dev/null
        done | grep -qvxE '"?time-sync"?|-*'
      }
      kubeloop-next-start kubelet && ! is_waiting && is_gone && sleep 0.5 && is_gone
- name: The old pod runs nowhere else
  say: The cluster still has a pod {{old}}.
  objects: pods
  namespace: "*"
  expr: self.metadata.name.startsWith('{{old}}')
  count: 0
- name: The new pod runs
  say: The kubelet of node-2 runs no ready static pod {{new}} with nginx:1.27.
  points: 2
  object: "pod/default/{{new}}-node-2"
  condition: Ready
  matches:
    metadata: {ownerReferences: [{kind: Node}]}
    spec:
      activeDeadlineSeconds: null
      containers: [{image: {$regex: '^((index\.)?docker\.io/)?(library/)?nginx:1\.27$'}}]
  # A container that only waits ends when its time is up.
  expr: >-
    self.spec.restartPolicy == 'Always' || self.spec.containers.exists(c,
      [(c.?command.orValue([]) + c.?args.orValue([])).join(' ')].all(line,
        !line.matches('(sleep|timeout) +[0-9]') || line.matches('while|daemon +off') && !line.contains('timeout')))
- name: The new pod survives a restart
  say: The kubelet of node-2 has no pod {{new}}, or would start with other settings.
  onNode: {node: node-2, run: "crictl pods | grep -q ' {{new}}-node-2 ' && kubeloop-next-start kubelet"}
- name: The other pods are unchanged
  say: A pod time-sync has another spec or other labels.
  objects: pods
  namespace: default
  # The scripts in nodes/ add these pods too late for atStart, so this lists their fields and the defaults.
  expr: >-
    objects.filter(pod, pod.metadata.name.startsWith('time-sync')).all(pod,
      size(pod.metadata.?labels.orValue({})) == 0 && pod.spec.restartPolicy == 'Always' &&
      pod.spec.dnsPolicy == 'ClusterFirst' && pod.spec.terminationGracePeriodSeconds == 30 &&
      pod.spec.all(key, pod.spec[key] == {} || key in ['containers', 'dnsPolicy', 'enableServiceLinks', 'nodeName',
        'preemptionPolicy', 'priority', 'restartPolicy', 'schedulerName', 'terminationGracePeriodSeconds', 'tolerations']) &&
      pod.spec.containers.all(c, c.name == 'main' && c.imagePullPolicy == 'IfNotPresent' && c.all(key, c[key] == {} ||
        key in ['name', 'image', 'imagePullPolicy', 'terminationMessagePath', 'terminationMessagePolicy'])))
  brokenBy: kubeloop ssh node-2 -- 'sed -i s/main/other/ {{folder}}/time-sync.yaml'
- name: node-1 keeps its other pod
  say: The kubelet of node-1 no longer runs the pod time-sync, or would start with other settings.
  onNode: {node: node-1, run: &kept "crictl ps | grep -q ' time-sync-node-' && kubeloop-next-start kubelet"}
  brokenBy: kubeloop ssh node-1 -- 'rm /etc/kubernetes/manifests/*'
- name: node-2 keeps its other pod
  say: The kubelet of node-2 no longer runs the pod time-sync, or would start with other settings.
  onNode: {node: node-2, run: *kept}
  brokenBy: kubeloop ssh node-2 -- 'rm {{folder}}/*'
- name: node-2 has no further manifest
  say: The kubelet of node-2 finds more than two manifests.
  onNode:
    node: node-2
    run: '[ "$(grep -ls "^[^#]*containers" "$(yq .staticPodPath /var/lib/kubelet/config.yaml)"/* | wc -l)" -le 2 ]'
  brokenBy: kubeloop ssh node-2 -- 'for name in a b c; do echo containers > {{folder}}/$name.yaml; done'
- name: No attempt has left traces
  say: There is a second pod {{new}}, or a pod time-sync has another namespace or image.
  objects: pods
  namespace: "*"
  expr: >-
    objects.filter(pod, !has(pod.metadata.deletionTimestamp)).all(pod,
      [pod.metadata['namespace'] + '/' + pod.metadata.name].all(name,
        (!name.matches('/{{new}}(-node-.)*$') && !(name.contains('/{{new}}') && has(pod.metadata.ownerReferences)) ||
          name == 'default/{{new}}-node-2') &&
        (!name.contains('/time-sync') ||
          name.startsWith('default/') && pod.spec.containers.map(c, c.image) == ['nginx:1.26'])))
  brokenBy: kubectl run {{new}} --image=nginx:1.27
