# Without afterRestart, because a learner may fill the quota to try it.
keepHealthy: {cost: 3, strict: true}
checks:
- name: The quota is as asked
  say: There is no ResourceQuota budget that allows {{pods}} pods.
  points: 3
  object: resourcequota/{{ns}}/budget
  expr: >-
    ['pods', 'count/pods'].exists(key, quantity(self.spec.hard[?key].orValue('0')).compareTo(quantity('{{pods}}')) == 0)
  also:
  - say: The quota does not limit the requests of CPU to {{cpus}}.
    object: resourcequota/{{ns}}/budget
    expr: >-
      ['cpu', 'requests.cpu'].exists(key,
      quantity(self.spec.hard[?key].orValue('0')).compareTo(quantity('{{cpus}}')) == 0)
  - say: The quota does not limit the requests of memory to {{memory}}Gi.
    object: resourcequota/{{ns}}/budget
    expr: >-
      ['memory', 'requests.memory'].exists(key,
      quantity(self.spec.hard[?key].orValue('0')).compareTo(quantity('{{memory}}Gi')) == 0)
  - say: The quota limits more than was asked, or only some pods.
    object: resourcequota/{{ns}}/budget
    expr: >-
      !has(self.spec.scopes) && !has(self.spec.scopeSelector) &&
      self.spec.hard.all(key, key in ['pods', 'count/pods', 'cpu', 'requests.cpu', 'memory', 'requests.memory'])
- name: Containers get the default requests
  say: New containers do not get requests of 100m and 64Mi.
  points: 2
  objects: limitranges
  namespace: {{ns}}
  matches: {spec: {limits: [{type: Container, defaultRequest: {cpu: 100m, memory: {$gte: 64Mi, $lte: 64Mi}}}]}}
  count: {$gte: 1}
- name: The Deployment is unchanged
  say: The Deployment wiki was changed.
  cost: 3
  untouched: {object: "deployment/{{ns}}/wiki"}
  brokenBy: kubectl -n {{ns}} set resources deployment wiki --requests=cpu=100m,memory=64Mi
