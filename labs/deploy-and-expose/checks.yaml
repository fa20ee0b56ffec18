keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The namespace exists
  say: There is no namespace {{ns}}.
  object: namespace/{{ns}}
- name: The Deployment is ready
  say: The namespace {{ns}} has no Deployment {{app}} with {{replicas}} ready pods of nginx:1.27.
  points: 4
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches:
    spec: {template: {spec: {containers: [{image: {$regex: '^(([\w-]+\.)?docker\.io/)?(library/)?nginx:1\.27$'}}]}}}
    status: {replicas: {{replicas}}, updatedReplicas: {{replicas}}, availableReplicas: {{replicas}}}
  # A command of its own has to start the server.
  expr: >-
    self.spec.template.spec.containers.exists(c, c.image.endsWith('nginx:1.27') &&
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('^$|nginx'))
- name: The Service has a node port
  say: The namespace {{ns}} has no Service {{app}} of type NodePort that forwards to the pods of all nodes.
  object: service/{{ns}}/{{app}}
  matches: {spec: {type: NodePort, internalTrafficPolicy: Cluster, trafficDistribution: {$ne: PreferSameNode}}}
- name: The selector fits the Deployment
  say: The Service {{app}} would miss the pods of the next rollout, or selects other pods.
  compare:
    with:
      service: {object: service/{{ns}}/{{app}}}
      deployment: {object: deployment/{{ns}}/{{app}}}
      pods: {objects: pods, namespace: {{ns}}}
      cronJobs: {objects: cronjobs, namespace: {{ns}}}
    expr: >-
      [service.spec.selector].all(selector, size(selector) > 0 &&
        selector.all(key, value, deployment.spec.template.metadata.labels[key] == value) &&
        (pods + cronJobs.map(job, !job.spec.suspend, job.spec.jobTemplate.spec.template)).all(pod,
          !selector.all(key, value, pod.?metadata.?labels[?key] == optional.of(value)) ||
          has(pod.metadata.deletionTimestamp) || pod.status.phase in ['Succeeded', 'Failed'] ||
          pod.metadata.ownerReferences[0].name == '{{app}}-' + pod.metadata.labels['pod-template-hash']))
- name: The Service selects the pods of the Deployment
  say: The ready endpoints of the Service {{app}} are not exactly the pods of the Deployment.
  objects: endpointslices
  namespace: {{ns}}
  selector: kubernetes.io/service-name={{app}}
  expr: >-
    [self.endpoints.filter(e, e.conditions.ready)].all(ready, size(ready) == {{replicas}} &&
      ready.all(e, e.targetRef.name.matches('^{{app}}-[a-z0-9]+-[a-z0-9]{5}$')))
  count: {$gte: 1}
- name: The Service responds
  say: A request to port {{port}} of the Service {{app}} gets no response.
  points: 2
  explain: true
  reaches: {namespace: kube-public, to: "{{app}}.{{ns}}:{{port}}"}
- name: No copy is left elsewhere
  say: Another namespace has a Deployment or Service named {{app}}.
  compare:
    with: {deployments: {objects: deployments, namespace: "*"}, services: {objects: services, namespace: "*"}}
    expr: (deployments + services).all(o, o.metadata.name != '{{app}}' || o.metadata['namespace'] == '{{ns}}')
  brokenBy: kubectl -n default create deployment {{app}} --image=nginx:1.27
- name: No autoscaler undoes the work
  say: An autoscaler can change the number of replicas.
  objects: horizontalpodautoscalers
  namespace: {{ns}}
  expr: >-
    objects.all(h, h.spec.scaleTargetRef.name != '{{app}}' ||
      h.spec.minReplicas == {{replicas}} && h.spec.maxReplicas == {{replicas}})
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}} --min=1 --max=9
