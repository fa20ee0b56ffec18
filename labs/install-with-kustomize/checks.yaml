keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The agent comes from a kustomization
  say: site/kustomization.yaml does not build on the directory vendor.
  compare:
    with: {site: {file: site/kustomization.yaml}}
    expr: >-
      (site[0].?resources.orValue([]) + site[0].?bases.orValue([]))
        .exists(path, path.matches('^([.]/)?[.][.]/vendor/?$'))
- name: It has its permissions in {{ns}}
  say: The ServiceAccount node-agent of {{ns}} cannot list nodes.
  can: {serviceAccount: "{{ns}}/node-agent", verb: list, resource: nodes}
- name: It runs on every node, from the mirror
  say: In {{ns}}, not every node has a ready agent with its ServiceAccount, the mirror's image and the vendor's tag.
  points: 2
  objects: pods
  namespace: "{{ns}}"
  condition: Ready
  matches:
    metadata: {ownerReferences: [{kind: DaemonSet, name: node-agent}]}
    spec: {serviceAccountName: node-agent, containers: [{name: agent, image: "mirror.example.com/node-agent:2.3.1"}]}
  count: {$gte: 3}
- name: It has all arguments
  say: The container agent in {{ns}} does not run the image's program with the vendor's arguments and the interval on every node.
  points: 2
  object: "daemonset/{{ns}}/node-agent"
  matches: {status: {updatedNumberScheduled: 3}}
  expr: >-
    self.spec.template.spec.containers.exists(c, c.name == 'agent' && !has(c.command) &&
      sets.equivalent(c.args.filter(a, a.matches('^--(port|collect|interval)')),
        ['--port=9100', '--collect=cpu,memory', '--interval={{interval}}']))
- name: It is installed only in {{ns}}
  say: The DaemonSet or the ServiceAccount node-agent is not in {{ns}}, or exists a second time.
  compare:
    with: {agents: {objects: daemonsets, namespace: "*"}, accounts: {objects: serviceaccounts, namespace: "*"}}
    expr: >-
      [agents, accounts].all(objects,
        objects.filter(o, o.metadata.name.contains('node-agent')).map(o, o.metadata.namespace) == ['{{ns}}'])
- name: The changes come from the kustomization
  say: The agent in {{ns}} does not exist, or differs from what the directory site builds.
  compare:
    with:
      built: {kustomize: site}
      live: {object: "daemonset/{{ns}}/node-agent"}
    # The lists name the fields that the API server fills in. It keeps the pull policy Always from an attempt without a tag.
    expr: >-
      built.exists(o, o.kind == 'ServiceAccount' && o.metadata.namespace == '{{ns}}') &&
      built.exists(o, o.kind == 'ClusterRoleBinding' && o.metadata.name == 'node-agent' &&
        o.roleRef.name == 'node-agent' && o.subjects.exists(s, s.namespace == '{{ns}}')) &&
      built.exists(o, o.kind == 'DaemonSet' && o.metadata.namespace == '{{ns}}' &&
        o.metadata.name == 'node-agent' && o.metadata.?labels.orValue({}) == live.metadata.?labels.orValue({}) &&
        o.spec.template.metadata.labels == live.spec.template.metadata.labels &&
        o.spec.?updateStrategy.?type.orValue('RollingUpdate') == live.spec.updateStrategy.type &&
        [o.spec.template.spec].all(wanted, [live.spec.template.spec].all(pod,
          pod.all(field, field in wanted || pod[field] == {} || field in
            ['dnsPolicy', 'restartPolicy', 'schedulerName', 'serviceAccount', 'terminationGracePeriodSeconds']) &&
          wanted.all(field, field in pod || wanted[field] in [dyn(null), dyn(false), dyn([]), dyn({})]) &&
          wanted.?nodeSelector == pod.?nodeSelector && wanted.?affinity == pod.?affinity &&
          wanted.?dnsPolicy.orValue('ClusterFirst') == pod.dnsPolicy &&
          wanted.?terminationGracePeriodSeconds.orValue(30) == pod.terminationGracePeriodSeconds &&
          wanted.serviceAccountName == pod.serviceAccountName && wanted.?priorityClassName == pod.?priorityClassName &&
          size(wanted.tolerations) == size(pod.tolerations) && size(wanted.containers) == size(pod.containers) &&
          pod.tolerations.all(t, wanted.tolerations.exists(w, t.all(field, t[field] == w[field]))) &&
          pod.containers.all(c, wanted.containers.exists(w,
            (w.?imagePullPolicy.orValue('IfNotPresent') == c.imagePullPolicy ||
              !live.metadata.managedFields.exists(m, m.manager in ['kubectl-edit', 'kubectl-patch'])) &&
            w.image == c.image && w.?args == c.?args && w.all(field, field in c) &&
            w.?securityContext == c.?securityContext &&
            w.?env.orValue([]).all(e, c.env.exists(f,
              e.name == f.name && e.?value.orValue('') == f.?value.orValue(''))) &&
            ['requests', 'limits'].all(part, c.resources[?part].orValue({}).all(key, value,
              quantity(value).compareTo(quantity(string(w.resources[part][key]))) == 0)) &&
            c.all(field, field in w || c[field] == {} ||
              field in ['imagePullPolicy', 'terminationMessagePath', 'terminationMessagePolicy']))))))
- name: The agent has no other permissions
  say: The ServiceAccount node-agent in {{ns}} has more permissions than the vendor gives it.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/node-agent"
    rules:
    - {verb: [get, list, watch], resource: nodes}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=view --serviceaccount={{ns}}:node-agent
- name: The agent has no privileges on the nodes
  say: The agent is privileged, has further capabilities, or uses the namespaces or files of its node.
  objects: daemonsets
  namespace: "{{ns}}"
  expr: >-
    [self.spec.template.spec].exists(pod, ['hostNetwork', 'hostPID', 'hostIPC'].exists(f, pod[?f].orValue(false)) ||
      pod.?volumes.orValue([]).exists(v, has(v.hostPath)) ||
      (pod.containers + pod.?initContainers.orValue([])).exists(c,
        c.?securityContext.?privileged.orValue(false) || c.?securityContext.?capabilities.?add.hasValue()))
  count: 0
  brokenBy: "kubectl -n {{ns}} patch daemonset node-agent -p 'spec: {template: {spec: {hostPID: true}}}'"
- name: The vendor's DaemonSet is unchanged
  say: vendor/agent.yaml was edited.
  answer:
    file: vendor/agent.yaml
    equals: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: node-agent
        namespace: kube-system
      spec:
        selector:
          matchLabels:
            app: node-agent
        template:
          metadata:
            labels:
              app: node-agent
          spec:
            serviceAccountName: node-agent
            containers:
            - name: agent
              image: vendor.example.org/node-agent:2.3.1
              args:
              - --port=9100
              - --collect=cpu,memory
  brokenBy: sed -i.orig s/vendor.example.org/mirror.example.com/ vendor/agent.yaml
- name: The vendor's kustomization is unchanged
  say: vendor/kustomization.yaml was edited.
  answer:
    file: vendor/kustomization.yaml
    equals: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
      - rights.yaml
      - agent.yaml
  brokenBy: "echo 'namespace: {{ns}}' >> vendor/kustomization.yaml"
- name: The vendor's permissions are unchanged
  say: vendor/rights.yaml was edited.
  answer:
    file: vendor/rights.yaml
    equals: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: node-agent
        namespace: kube-system
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: node-agent
      rules:
      - apiGroups: [""]
        resources: [nodes]
        verbs: [get, list, watch]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata:
        name: node-agent
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: node-agent
      subjects:
      - kind: ServiceAccount
        name: node-agent
        namespace: kube-system
  brokenBy: sed -i.orig s/kube-system/{{ns}}/ vendor/rights.yaml
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl taint node storage-1 dedicated-
- name: The nodes keep their settings
  say: A file was changed on a node.
  untouched: {filesOn: [node-1, node-2, storage-1]}
  brokenBy: kubeloop ssh node-1 -- 'echo 192.0.2.1 vendor.example.org >> /etc/hosts'
