keepHealthy: true
checks:
- name: The last member runs the new version
  say: The pod {{app}}-2 is not ready with nginx:1.27.
  object: pod/{{ns}}/{{app}}-2
  condition: Ready
  matches: {spec: {containers: [{image: {$regex: '(^|/)nginx:1\.27$'}}]}}
- name: Each member keeps its version
  say: The StatefulSet does not have 3 members that would each come back with the right version.
  object: statefulset/{{ns}}/{{app}}
  matches:
    spec:
      replicas: 3
      updateStrategy: {rollingUpdate: {partition: 2}}
      template: {spec: {containers: [{image: {$regex: '(^|/)nginx:1\.27$'}}]}}
  # The members below the partition are created from the current revision.
  expr: self.status.currentRevision != self.status.updateRevision
- name: The other members keep the old version
  say: Another member got a version other than nginx:1.26.
  history:
    never:
      objects: pods
      namespace: {{ns}}
      selector: "apps.kubernetes.io/pod-index in (0,1)"
      expr: "!self.spec.containers[0].image.endsWith('nginx:1.26')"
      count: {$gte: 1}
  brokenBy: kubectl -n {{ns}} set image pod/{{app}}-0 main=nginx:1.27
- name: No member was added
  say: The StatefulSet has had more than three members.
  history: {never: {objects: statefulsets, namespace: {{ns}}, matches: {spec: {replicas: {$gt: 3}}}, count: {$gte: 1}}}
  brokenBy: kubectl -n {{ns}} scale statefulset {{app}} --replicas=4
