keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The writer is not root
  say: The container writer does not run as the user {{uid}}.
  exec-in:
    namespace: "{{ns}}"
    selector: app=ledger
    container: writer
    command: [id, -u]
    stdout: {equals: "{{uid}}"}
- name: The journal belongs to the group
  say: A file that the writer creates in /journal does not belong to the group {{gid}}.
  exec-in:
    namespace: "{{ns}}"
    selector: app=ledger
    container: writer
    command: [sh, -ec, 'file=$(mktemp -p /journal); stat -c %g $file; rm $file']
    stdout: {equals: "{{gid}}"}
- name: The monitor has one capability
  say: The container monitor does not run as root with NET_RAW alone.
  points: 2
  exec-in:
    namespace: "{{ns}}"
    selector: app=ledger
    container: monitor
    command: [cat, /proc/1/status]
    stdout: {matches: 'Uid:\s+0\s[^]*CapEff:\s+0000000000002000'}
- name: The writer cannot gain privileges
  say: A process in the container writer could gain privileges.
  exec-in:
    namespace: "{{ns}}"
    selector: app=ledger
    container: writer
    command: [cat, /proc/1/status]
    stdout: {matches: 'NoNewPrivs:\s+1'}
- name: The monitor cannot gain privileges
  say: A process in the container monitor could gain privileges.
  exec-in:
    namespace: "{{ns}}"
    selector: app=ledger
    container: monitor
    command: [cat, /proc/1/status]
    stdout: {matches: 'NoNewPrivs:\s+1'}
- name: The next pod gets the same settings
  say: The Deployment ledger lacks some of the settings, or a pod of ledger has other security contexts.
  compare:
    with:
      ledger: {object: "deployment/{{ns}}/ledger"}
      pods: {objects: pods, namespace: "{{ns}}"}
    expr: >-
      [ledger.spec.template.spec].all(next,
        next.containers.exists(c, c.name == 'writer' && next.?securityContext.?fsGroup
          .or(c.?securityContext.?runAsGroup).or(next.?securityContext.?runAsGroup).orValue(0) == {{gid}}) &&
        pods.all(pod, has(pod.metadata.deletionTimestamp) ||
          pod.metadata.?labels.?app.orValue('') != 'ledger' &&
            !('pod-template-hash' in pod.metadata.?labels.orValue({})) ||
          pod.spec.?securityContext.orValue({}) == next.?securityContext.orValue({}) &&
          next.containers.all(c, pod.spec.containers.exists(own,
            own.name == c.name && own.?securityContext == c.?securityContext))))
- name: No privileged container was added to the pod
  say: A privileged debug container still runs in a pod of ledger.
  objects: pods
  namespace: "{{ns}}"
  selector: app=ledger
  expr: >-
    !has(self.metadata.deletionTimestamp) &&
    self.spec.?ephemeralContainers.orValue([]).exists(c, c.?securityContext.?privileged.orValue(false) &&
      !self.status.?ephemeralContainerStatuses.orValue([]).exists(s, s.name == c.name && has(s.state.terminated)))
  count: 0
  brokenBy: |
    for pod in $(kubectl -n {{ns}} get pods -o name); do
      kubectl -n {{ns}} debug "$pod" --image busybox:1.36 --profile sysadmin -- sleep infinity
    done
- name: Only security contexts have changed
  say: A Deployment was added, deleted, or changed outside its security contexts.
  untouched:
    objects: deployments
    namespace: "*"
    additions: false
    allow: [spec.template.spec.securityContext, spec.template.spec.containers]
  brokenBy: kubectl -n {{ns}} scale deployment ledger --replicas=2
- name: The containers are otherwise unchanged
  say: A container was added, removed, or changed outside its security context.
  compare:
    with:
      now: {object: "deployment/{{ns}}/ledger"}
      before: {object: "deployment/{{ns}}/ledger", atStart: true}
    # A patch may change the order of the containers.
    expr: >-
      [now, before].map(d, d.spec.template.spec.containers.sortBy(c, string(c.name)).map(c,
        c.transformMap(key, value, key != 'securityContext' && value != {}, value))).distinct().size() == 1
  brokenBy: kubectl -n {{ns}} set image deployment/ledger writer=alpine:3.20
- name: The pod gets no permissions
  say: The ServiceAccount of ledger has new permissions.
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:default
- name: The namespaces are unchanged
  say: A namespace was changed or deleted.
  untouched: {objects: namespaces}
  brokenBy: kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=baseline
- name: The ServiceAccounts are unchanged
  say: A ServiceAccount was changed or deleted.
  untouched: {objects: serviceaccounts, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} patch serviceaccount default -p '{"automountServiceAccountToken":false}'
- name: There is no NetworkPolicy
  say: A NetworkPolicy was added.
  untouched: {objects: networkpolicies, namespace: "*", additions: false}
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}}' |
      kubectl -n {{ns}} create -f -
- name: The files of the node are unchanged
  say: A setting or program on the node was changed.
  untouched: {filesOn: [node-1]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--seccomp-default >> /etc/default/kubelet'
