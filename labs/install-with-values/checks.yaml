keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: The release has the company's values
  say: Helm has no deployed release {{release}} in {{ns}}.
  objects: secrets
  namespace: "{{ns}}"
  selector: owner=helm,name={{release}},status=deployed
  count: 1
  also:
  - say: The pods lack the memory limit of company.yaml.
    object: "deployment/{{ns}}/{{release}}"
    matches: {spec: {template: {spec: {containers: [{resources: {limits: {memory: {$gte: 128Mi, $lte: 128Mi}}}}]}}}}
- name: It runs {{replicas}} pods
  say: The Deployment {{release}} has not rolled out exactly {{replicas}} pods.
  object: "deployment/{{ns}}/{{release}}"
  rolledOut: true
  matches: {spec: {replicas: {{replicas}}}}
  also:
  - say: The number of pods was set with kubectl, so the release does not have it.
    object: "deployment/{{ns}}/{{release}}"
    expr: self.metadata.managedFields.all(entry, !entry.manager.startsWith('kubectl'))
- name: The pods have the annotation
  say: The pods of {{release}} lack the annotation example.com/team with the value web.
  object: "deployment/{{ns}}/{{release}}"
  matches: {spec: {template: {metadata: {annotations: {example.com/team: web}}}}}
- name: There is no Service
  say: The release {{release}} has a Service, or no Deployment.
  object: "service/{{ns}}/{{release}}"
  absent: true
  also:
  - say: The release {{release}} has no Deployment.
    object: "deployment/{{ns}}/{{release}}"
    matches: {metadata: {labels: {app.kubernetes.io/managed-by: Helm}}}
- name: The given values are unchanged
  say: company.yaml was edited.
  compare:
    with: {file: {file: company.yaml}}
    expr: "file == [{'server': {'count': dyn(1), 'resources': dyn({'limits': {'memory': '128Mi'}})}}]"
  also:
  - say: site/values.yaml was edited.
    compare:
      with: {file: {file: site/values.yaml}}
      expr: >-
        file == [{'server': {'count': dyn(1), 'annotations': dyn({}), 'resources': dyn({})},
          'service': {'enabled': dyn(true)}}]
  brokenBy: "echo 'service: {enabled: false}' >> company.yaml"
