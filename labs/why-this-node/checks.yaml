keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The pod search has a node
  say: The pod search is missing, was changed, differs from search.yaml, or is not where the scheduler would put it.
  object: pod/default/search
  condition: PodScheduled
  matches:
    spec:
      nodeName: {{pool}}-2
      restartPolicy: Always
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      serviceAccountName: default
      terminationGracePeriodSeconds: 30
      volumes: {$size: 1}
      # The API server adds these two.
      tolerations: {$size: 2, $all: {effect: NoExecute, tolerationSeconds: 300}}
      containers:
      - {name: main, image: "nginx:1.27", imagePullPolicy: IfNotPresent, resources: {requests: {cpu: "1", memory: 1Gi}}}
  # The pod has only the fields of the file and those with a default. Only `kubectl debug` may have changed it.
  expr: >-
    self.metadata.generation <= 1 + size(self.spec.?ephemeralContainers.orValue([])) &&
    self.spec.all(field, field in ['affinity', 'containers', 'dnsPolicy', 'enableServiceLinks', 'ephemeralContainers',
      'nodeName', 'preemptionPolicy', 'priority', 'restartPolicy', 'schedulerName', 'securityContext', 'serviceAccount',
      'serviceAccountName', 'terminationGracePeriodSeconds', 'tolerations', 'volumes']) &&
    self.metadata.?labels.orValue({}).all(key, key.startsWith('topology.kubernetes.io/')) &&
    self.metadata.?annotations.orValue({}).all(key, key.contains('kubernetes.io/')) &&
    self.spec.affinity == {'nodeAffinity': {'preferredDuringSchedulingIgnoredDuringExecution': [{'weight': dyn(1),
      'preference': dyn({'matchExpressions': [{'key': dyn('disk'), 'operator': dyn('In'), 'values': dyn(['ssd'])}]})}]}} &&
    size(self.spec.containers) == 1 && size(self.spec.securityContext) == 0 &&
    self.spec.containers.all(c, size(c.resources) == 1 && size(c.resources.requests) == 2 && c.all(field, field in [
      'image', 'imagePullPolicy', 'name', 'resources', 'terminationMessagePath', 'terminationMessagePolicy',
      'volumeMounts']))
- name: The scheduler has placed the pod
  say: The pod search does not exist, or did not get its node from the scheduler.
  compare:
    with:
      pod: {object: pod/default/search}
      events: {objects: events, namespace: default}
    expr: events.exists(e, e.?reason.orValue('') == 'Scheduled' && e.involvedObject.?uid.orValue('') == pod.metadata.uid)
- name: You found the node that was refused
  say: refused.txt does not name the node that a filter refused, or also names another.
  answer:
    file: refused.txt
    matches: "(^|[^0-9A-Za-z]){{pool}}-1([^0-9a-z]|$)"
    lacks: "{{pool}}-2|spare-1|plain-1"
- name: You found the plugin that decided against plain-1
  say: plugin.txt does not name the plugin that cost plain-1 the most points, or also names another.
  answer:
    file: plugin.txt
    matches: "(^|[^0-9A-Za-z])[Nn]ode[ -]?[Aa]ffinity([^A-Za-z]|$)"
    lacks: "[Tt]aint|[Rr]esources|[Bb]alanced|[Ll]ocality|[Ss]pread|[Pp]od ?[Aa]ffinity|[Vv]olume|Node[B-Z]"
- name: You know why spare-1 lost
  say: Your answer about spare-1 is wrong or missing.
  question:
    ask: spare-1 is empty and has an SSD. Why did it not get the pod?
    right: Its taint lowers its score.
    wrong: [Its taint forbids the pod., The scheduler did not look at it., It lost a random draw.]
- name: The nodes are unchanged
  say: A node was changed, added or deleted, perhaps only for a moment.
  untouched: {objects: nodes, additions: false, always: true}
  brokenBy: kubectl cordon plain-1
- name: The files of the nodes are unchanged
  say: A file on a node was changed.
  untouched: {filesOn: ["{{pool}}-1", "{{pool}}-2", spare-1, plain-1]}
  brokenBy: kubeloop ssh plain-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 >> /etc/default/kubelet'
- name: The other pods are unchanged
  say: The pod large or medium was changed or deleted, perhaps only for a moment.
  untouched:
    objects: pods
    namespace: default
    except: [search]
    allow: [spec.ephemeralContainers]
    annotations: false
    always: true
  brokenBy: kubectl set image pod/medium main=nginx:1.26
