keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The ConfigMap has the log level
  say: There is no ConfigMap settings with LOG_LEVEL={{level}}.
  object: configmap/{{ns}}/settings
  matches: {data: {LOG_LEVEL: {{level}}}}
- name: The Secret has the password
  say: There is no Secret login with exactly the password, without a line break, under the key password.
  object: secret/{{ns}}/login
  # A running container may still have an older value. CEL lacks Base64, so this encodes "tulip-" and the four digits.
  expr: >-
    ['{{pin}}'.split('').map(digit, int(digit))].all(d, self.data.password == 'dHVsaXAt' +
      'MNO'.charAt(d[0] / 4) + 'DTjz'.charAt(d[0] % 4) + 'AEIMQUYcgk'.charAt(d[1]) + 'wxyz012345'.charAt(d[2]) +
      'MNO'.charAt(d[3] / 4) + 'AQgw'.charAt(d[3] % 4) + '==')
- name: The Deployment refers to the ConfigMap and the Secret
  say: The Deployment is not rolled out, or does not take LOG_LEVEL from the ConfigMap and the file from the Secret's key.
  points: 2
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  expr: >-
    [self.spec.template.spec].all(pod, pod.containers.exists(c, c.name == 'app' &&
      (c.?envFrom.orValue([]).exists(e, e.?configMapRef.?name.orValue('') == 'settings' &&
          (!has(e.prefix) || c.?env.orValue([]).exists(own, own.name == 'LOG_LEVEL'))) ||
        c.?env.orValue([]).exists(e, e.?valueFrom.?configMapKeyRef.?name.orValue('') == 'settings')) &&
      c.?env.orValue([]).all(e, e.name != 'LOG_LEVEL' || e.?value.orValue('').startsWith('$(') ||
        e.valueFrom.configMapKeyRef.name == 'settings' && e.valueFrom.configMapKeyRef.key == 'LOG_LEVEL') &&
      c.volumeMounts.exists(m, m.mountPath.matches('^/etc/login(/|/password)?$') &&
        pod.volumes.exists(v, v.name == m.name && ([v] + v.?projected.?sources.orValue([])).exists(s,
          s.?secret.?secretName.or(s.?secret.?name).orValue('') == 'login' &&
          s.secret.?items.orValue([{'key': 'password', 'path': 'password'}]).exists(item,
            item.key == 'password' && (has(m.subPathExpr) ||
              [item.path, dyn(m.?subPath.orValue('') + (m.mountPath.endsWith('/password') ? '' : '/password'))]
                .map(path, path.split('/').filter(part, !(part in ['', '.'])).join('/')).distinct().size() == 1)))))))
- name: The container has its log level
  say: In the running container, LOG_LEVEL is not {{level}}.
  exec-in: {namespace: {{ns}}, selector: app={{app}}, container: app, command: [printenv, LOG_LEVEL],
            stdout: {equals: {{level}}}}
- name: The container can read the password
  say: The running container does not find exactly the password, without a line break, in /etc/login/password.
  explain: true
  exec-in:
    namespace: {{ns}}
    selector: app={{app}}
    container: app
    command: [sh, -c, 'cat /etc/login/password && echo "<end"']
    stdout: {equals: "tulip-{{pin}}<end"}
- name: The container runs as user {{user}}
  say: The container does not run with the user ID {{user}}.
  exec-in: {namespace: {{ns}}, selector: app={{app}}, container: app, command: [id, -u], stdout: {equals: "{{user}}"}}
- name: No other source overrides the ConfigMap
  say: The container takes LOG_LEVEL from another ConfigMap or a Secret.
  compare:
    with:
      app: {object: deployment/{{ns}}/{{app}}}
      maps: {objects: configmaps, namespace: {{ns}}}
      secrets: {objects: secrets, namespace: {{ns}}}
    # An entry of env wins over envFrom, in which the last source with the key wins.
    expr: >-
      app.spec.template.spec.containers.all(c, c.name != 'app' || c.?env.orValue([]).exists(e, e.name == 'LOG_LEVEL') ||
        [c.?envFrom.orValue([]).filter(e, !has(e.prefix) && (has(e.secretRef) ? secrets : maps).exists(o,
          o.metadata.name == e.?secretRef.or(e.?configMapRef).value().name && 'LOG_LEVEL' in o.?data.orValue({})))
        ].all(sources, size(sources) == 0 || sources.last().?configMapRef.?name.orValue('') == 'settings'))
  brokenBy: |
    kubectl -n {{ns}} create configmap other --from-literal=LOG_LEVEL={{level}}
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: app, envFrom: [{configMapRef: {name: other}}]}]}}}'
- name: The container is the same
  say: The container app is gone, or has another image or command.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.exists(c, c.name == 'app' &&
      c.image.matches('^((index.)?docker.io/)?(library/)?busybox:1.36$') &&
      c.?command.orValue([]) + c.?args.orValue([]) == ['sleep', 'infinity'])
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} app=busybox:1.35
- name: The values are not in the Deployment
  say: The Deployment has a copy of the password or the log level.
  object: deployment/{{ns}}/{{app}}
  # dHVsaXAt is how the password begins in Base64. A list of several levels is not a copy.
  expr: >-
    !'%s'.format([self.spec.template]).matches('tulip-{{pin}}|dHVsaXAt') &&
    [self.metadata.?labels.orValue({}), self.metadata.?annotations.orValue({})].all(entries, entries.all(key, text,
      key.endsWith('/last-applied-configuration') || !text.matches('tulip-{{pin}}|dHVsaXAt|(^|=){{level}}($| )'))) &&
    [self.spec.template].all(t, !'%s'.format([t.metadata]).contains('{{level}}') &&
      (t.spec.containers + t.spec.?initContainers.orValue([])).all(c,
        (c.?env.orValue([]).map(e, e.?value.orValue('')) + c.?command.orValue([]) + c.?args.orValue([]) +
          ['%s'.format([c.?lifecycle.orValue({})])])
          .all(text, text.findAll('debug|info|warning|error').distinct() != ['{{level}}'])))
  brokenBy: kubectl -n {{ns}} set env deployment/{{app}} PASSWORD=tulip-{{pin}}
- name: The Deployment was kept
  say: The Deployment {{app}} was deleted.
  history: {kept: deployment/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} delete deployment {{app}}
- name: The password is in no ConfigMap
  say: A ConfigMap has a copy of the password, in its data or metadata.
  objects: configmaps
  namespace: "*"
  expr: "'%s'.format([self]).matches('tulip-{{pin}}|dHVsaXAt')"
  count: 0
  brokenBy: kubectl create configmap login --from-literal=password=tulip-{{pin}}
