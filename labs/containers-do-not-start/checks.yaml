keepHealthy: true
checks:
- name: The pod of web runs
  say: The Deployment web does not have one ready pod that runs nginx 1.27.
  object: deployment/{{ns}}/web
  matches:
    spec: {template: {spec: {containers: [{image: {$regex: '^(.*docker\.io/)?(.*library/)?nginx:1\.27($|[.@-])'}}]}}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  expr: >-
    self.spec.template.spec.containers.exists(c, c.image.contains('nginx') &&
      [c.?command.orValue([]) + c.?args.orValue([])].all(words, words == [] || words.exists(w, w.contains('nginx'))))
- name: The pod of api runs and knows its database
  say: The Deployment api does not have one ready pod that runs its program with the database host from the ConfigMap.
  object: deployment/{{ns}}/api
  matches:
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  # The last entry for DB_HOST wins. It refers to the key itself, or expands a variable that comes from it.
  expr: >-
    self.spec.template.spec.containers.exists(c,
      c.image.matches('(^|/)acme/api:3[.]2(@|$)') && !has(c.command) && !has(c.args) &&
      c.env.filter(e, e.name == 'DB_HOST').last().optMap(host,
        c.env.exists(e, (e == host || host.?value.orValue('') == '$(' + e.name + ')') &&
          e.?valueFrom.?configMapKeyRef.?name.orValue('') == 'settings' &&
          e.valueFrom.configMapKeyRef.key == 'database-host') ||
        host.?value.orValue('').matches('^[$][(].*database-host[)]$') &&
          c.?envFrom.orValue([]).exists(source, source.?configMapRef.?name.orValue('') == 'settings')).orValue(false))
- name: api has the right database host
  say: In the container of api, DB_HOST is not the database host from the ConfigMap.
  exec-in: {namespace: {{ns}}, selector: app=api, command: [printenv, DB_HOST], stdout: {equals: {{database}}}}
- name: The ConfigMap is unchanged
  say: The ConfigMap settings was changed or deleted.
  untouched: {object: configmap/{{ns}}/settings}
  brokenBy: kubectl -n {{ns}} patch configmap settings -p '{"data":{"db-host":"x"}}'
