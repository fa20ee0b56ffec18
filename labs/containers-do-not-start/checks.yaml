keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The pod of web runs
  say: The Deployment web does not have one ready pod that runs only nginx 1.27 and stays up.
  object: deployment/{{ns}}/web
  matches:
    spec: {template: {spec: {containers: [{image: {$regex: '^(.*docker\.io/)?(.*library/)?nginx:1\.27($|[.@-])'}}]}}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    self.spec.template.spec.containers.size() == 1 &&
    self.spec.template.spec.containers.exists(c, c.image.contains('nginx') &&
      [c.?command.orValue([]) + c.?args.orValue([])].all(words, words == [] ||
        words.exists(w, w.replace('nginx -t', '').contains('nginx')) &&
        !words.join(' ').matches(r'\btimeout +[0-9]|sleep +[0-9]+[smhd]?[;\s]*$')))
- name: web answers requests
  say: The pod of web does not serve the default page of nginx.
  onNode:
    node: node-1
    run: |
      for container in $(crictl ps --namespace {{ns}} | grep -E ' web-[a-z0-9]+-[a-z0-9]{5} ' | cut -d ' ' -f 1); do
        crictl exec $container curl -s -m 2 localhost
      done | grep -q 'Welcome to nginx'
- name: The pod of api runs and knows its database
  say: The Deployment api does not have one ready pod that runs only its program, with the database host from the ConfigMap.
  object: deployment/{{ns}}/api
  matches:
    spec: {template: {spec: {containers: {$size: 1}}}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  # The last entry for DB_HOST wins. It refers to the key itself, or expands an earlier variable that comes from it.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    self.spec.template.spec.containers.exists(c,
      c.image.matches('^(([a-z0-9-]+[.])?docker[.]io/)?acme/api:3[.]2(@|$)') && !has(c.command) && !has(c.args) &&
      [c.env.map(e, e.name).lastIndexOf('DB_HOST')].all(last,
        c.env.exists(i, e, (i == last || i < last && c.env[last].?value.orValue('') == '$(' + e.name + ')') &&
          !c.env.exists(j, later, i < j && j < last && later.name == e.name) &&
          e.?valueFrom.?configMapKeyRef.?name.orValue('') == 'settings' &&
          e.valueFrom.configMapKeyRef.key == 'database-host') ||
        c.?envFrom.orValue([]).exists(source, source.?configMapRef.?name.orValue('') == 'settings' &&
          c.env[last].value == '$(' + source.?prefix.orValue('') + 'database-host)' &&
          !c.env.exists(j, e, j < last && e.name == source.?prefix.orValue('') + 'database-host' && has(e.value)))))
- name: api has the right database host
  say: In the container of api, DB_HOST is not the database host from the ConfigMap.
  onNode:
    node: node-1
    # By the name of the pod, because a recreated Deployment may have other labels.
    run: |
      for container in $(crictl ps --namespace {{ns}} | grep -E ' api-[a-z0-9]+-[a-z0-9]{5} ' | cut -d ' ' -f 1); do
        crictl exec $container printenv DB_HOST 2> /dev/null
      done | sort -u
    equals: {{database}}
- name: The pods have the right images
  say: A pod of web or api does not have the image that the task describes, or has a sidecar.
  objects: pods
  namespace: {{ns}}
  expr: >-
    !has(self.metadata.deletionTimestamp) && self.metadata.?generateName.orValue('').matches('^(web|api)-[a-z0-9]+-$') &&
    'pod-template-hash' in self.metadata.?labels.orValue({}) &&
    (self.spec.?initContainers.orValue([]).exists(c, c.?restartPolicy.orValue('') == 'Always') ||
      !self.spec.containers.exists(c, c.image.matches('(^|/)(nginx:1[.]27|acme/api:3[.]2)($|[.@-])')))
  count: 0
- name: The ConfigMap is unchanged
  say: The ConfigMap settings was changed or deleted, at least for a moment.
  untouched: {object: configmap/{{ns}}/settings, always: true, annotations: false}
  brokenBy: kubectl -n {{ns}} patch configmap settings -p '{"data":{"db-host":"x"}}'
