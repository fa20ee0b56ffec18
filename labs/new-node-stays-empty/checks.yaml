keepHealthy: {afterRestart: true, strict: true}
checks:
- name: Both pods run on big-1
  say: Fewer than two pods of {{app}} are ready on big-1.
  points: 3
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  matches: {spec: {nodeName: big-1}}
  count: {$gte: 2}
- name: Future pods go to big-1, and stay away from general-1
  say: The Deployment is not rolled out, or its rules keep a pod from big-1, or not strictly from general-1.
  points: 2
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches:
    spec:
      template:
        spec:
          $allowsNode: {name: big-1, labels: {size: big}, taints: [{key: team, value: {{ns}}, effect: NoSchedule}]}
          $in:
          - $refusesNode: {name: general-1}
          # A strict spread constraint or pod affinity rules out the nodes that lack its label.
          - topologySpreadConstraints: [{topologyKey: size, whenUnsatisfiable: DoNotSchedule}]
          - affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: size
                  labelSelector: {$in: [{matchLabels: {app: {{app}}}}, {matchExpressions: [{values: [{{app}}]}]}]}
- name: The nodes are unchanged
  say: A node was changed or deleted, at least for a moment.
  untouched: {objects: nodes, always: true, annotations: false}
  brokenBy: kubectl taint node big-1 team-
- name: The files of the nodes are unchanged
  say: A setting or program on a node was changed.
  untouched: {filesOn: [general-1, big-1]}
  brokenBy: kubeloop ssh big-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=5 > /etc/default/kubelet'
- name: Only the scheduling constraints have changed
  say: The Deployment was deleted, or changed in more than its scheduling constraints.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow:
    - spec.template.spec.tolerations
    - spec.template.spec.nodeSelector
    - spec.template.spec.affinity
    - spec.template.spec.topologySpreadConstraints
  brokenBy: kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=1m
- name: Other taints still keep the pods away
  say: The pods of {{app}} also tolerate taints other than that of the team's node.
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      template:
        spec:
          $refusesNode: {name: big-1, labels: {size: big}, taints: [{key: maintenance, effect: NoSchedule}]}
  # Every pod tolerates a failed node for 300 seconds.
  expr: >-
    self.spec.template.spec.?tolerations.orValue([]).all(t,
      t.?key.orValue('') == 'team' && t.?value.orValue('') == '{{ns}}' ||
      t.?key.orValue('') in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'] &&
        t.?tolerationSeconds.orValue(301) <= 300)
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
- name: No running pod tolerates other taints
  say: A pod of {{app}} also tolerates taints other than that of the team's node.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  expr: >-
    objects.all(pod, has(pod.metadata.deletionTimestamp) || pod.spec.tolerations.all(t,
      t.?key.orValue('') == 'team' && t.?value.orValue('') == '{{ns}}' ||
      t.?key.orValue('') in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'] &&
        t.?tolerationSeconds.orValue(301) <= 300))
  brokenBy: >-
    kubectl -n {{ns}} run extra --image=nginx:1.27 --labels=app={{app}}
    --overrides='{"spec":{"tolerations":[{"operator":"Exists"}]}}'
- name: There is no further copy of the application
  say: A pod of the application does not belong to the Deployment {{app}}.
  objects: pods
  namespace: "*"
  expr: >-
    !has(self.metadata.deletionTimestamp) && self.spec.containers.exists(c, c.image.contains('acme/{{app}}')) &&
    !(self.metadata.namespace == '{{ns}}' && self.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.name == '{{app}}-' + self.metadata.?labels[?'pod-template-hash'].orValue('')))
  count: 0
  brokenBy: kubectl -n {{ns}} run copy --image=acme/{{app}}:2.1
- name: There is no second workload of the application
  say: Another workload has the image of {{app}}.
  compare:
    with:
      deployments: {objects: deployments, namespace: "*"}
      replicaSets: {objects: replicasets, namespace: "*"}
      statefulSets: {objects: statefulsets, namespace: "*"}
      daemonSets: {objects: daemonsets, namespace: "*"}
      jobs: {objects: jobs, namespace: "*"}
      cronJobs: {objects: cronjobs, namespace: "*"}
    expr: >-
      (deployments + replicaSets + statefulSets + daemonSets + jobs + cronJobs).filter(w,
        !has(w.metadata.ownerReferences) && '%s'.format([w.spec]).contains('acme/{{app}}')).size() <= 1
  brokenBy: kubectl create deployment copy --image=acme/{{app}}:2.1 --replicas=0
