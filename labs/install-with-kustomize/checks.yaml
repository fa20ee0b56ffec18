keepHealthy: true
checks:
- name: The agent comes from a kustomization
  say: site/kustomization.yaml does not build on the directory vendor.
  answer: {file: site/kustomization.yaml, matches: '\.\./vendor'}
- name: It has its permissions in {{ns}}
  say: The ServiceAccount node-agent of {{ns}} cannot list nodes.
  can: {serviceAccount: "{{ns}}/node-agent", verb: list, resource: nodes}
- name: It runs on every node, from the mirror
  say: In {{ns}}, not every node has a ready agent with its ServiceAccount, the mirror's image and the vendor's tag.
  points: 2
  objects: pods
  namespace: "{{ns}}"
  selector: app=node-agent
  condition: Ready
  matches: {spec: {serviceAccountName: node-agent, containers: [{image: "mirror.example.com/node-agent:2.3.1"}]}}
  count: {$gte: 3}
- name: It has all arguments
  say: The DaemonSet in {{ns}} does not pass both the vendor's arguments and the interval.
  points: 2
  object: "daemonset/{{ns}}/node-agent"
  expr: >-
    ['--port=9100', '--collect=cpu,memory', '--interval={{interval}}'].all(
      a, a in self.spec.template.spec.containers[0].args)
- name: The changes come from the manifests
  say: The DaemonSet in {{ns}} does not exist, or has changes that were not applied from manifests.
  object: "daemonset/{{ns}}/node-agent"
  # Only an export from the cluster has a uid. A direct change does no harm if the applied manifest has it too,
  # which shows in the annotation or, after a server-side apply, in the managed fields.
  expr: >-
    [self.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('')].all(applied,
      !applied.contains('"uid":') && (
        self.metadata.managedFields.all(m, !(m.manager in ['kubectl-edit', 'kubectl-patch', 'kubectl-set'])) ||
        ['mirror.example.com', '--interval={{interval}}', 'tolerations'].all(text, applied.contains(text)) ||
        self.metadata.managedFields.exists(m, m.operation == 'Apply' &&
          [m.fieldsV1['f:spec']['f:template']['f:spec']].all(pod, 'f:tolerations' in pod &&
            ['f:image', 'f:args'].all(field, field in pod['f:containers']['k:{"name":"agent"}'])))))
- name: The agent has no other permissions
  say: The ServiceAccount node-agent in {{ns}} has more permissions than the vendor gives it.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/node-agent"
    rules:
    - {verb: [get, list, watch], resource: nodes}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=view --serviceaccount={{ns}}:node-agent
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
  answer: {file: vendor/rights.yaml, matches: 'namespace: kube-system', lacks: '{{ns}}'}
  brokenBy: sed -i.orig s/kube-system/{{ns}}/ vendor/rights.yaml
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl taint node storage-1 dedicated-
