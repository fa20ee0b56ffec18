keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The server comes up
  say: The Deployment {{app}} does not have one pod that is ready and stays up.
  points: 4
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      template:
        spec:
          containers:
          - $in:    # no probe runs before a postStart hook has ended
            - startupProbe: {$exists: true}
            - livenessProbe: {initialDelaySeconds: {$gte: 5}}
            - lifecycle: {postStart: {$exists: true}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  # A page or file that is waited for must come from the image, the server or the hook, or the next pod lacks it.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    self.spec.template.spec.containers.all(c,
      [[c.?lifecycle.?postStart, c.?startupProbe].map(a, a.?exec.?command.orValue([])).flatten().join(' ')].all(line,
        line.matches('touch |(>| -[a-z]*[oO]) */(tmp|run|var|usr)') ||
        c.?startupProbe.?httpGet.?path.orValue('/').matches('^/*((index|50x)[.]html)?([?].*)?$') &&
        (line.findAll('(cat|ls|stat| -[efrs]) +/[^ ;]+|grep [^|;&>]* /tmp/[^ ;]+') +
          line.findAll('(localhost|127.0.0.1)(:80)?/[a-z][^ ;]*')
          .filter(url, line.matches('wget|--fail| -[a-zA-Z]*f')))
          .all(path, path.matches('nginx[.]pid|(index|50x)[.]html| /(proc|dev|etc|var/cache)/'))))
- name: The server has its own page
  say: The server does not answer with the page of its image.
  exec-in:
    namespace: {{ns}}
    selector: app={{app}}
    command: [curl, -s, -m, "5", localhost]
    stdout: {contains: Welcome to nginx}
- name: The pod is ready in time
  say: No pod of {{app}} is ready, or a hook has delayed its probes by more than five minutes.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  # The sixth minute is for a slow machine.
  expr: >-
    !self.spec.containers[0].?lifecycle.?postStart.?exec.hasValue() ||
    timestamp(self.status.conditions.filter(c, c.type == 'Ready')[0].lastTransitionTime) -
      timestamp(self.status.containerStatuses[0].state.running.startedAt) <= duration('6m')
  count: {$gte: 1}
- name: You know what terminated the container
  say: Your answer about what terminated the container is wrong or missing.
  question:
    ask: What terminated the container each time?
    right: The kubelet, because of the liveness probe
    wrong:
    - The kubelet, because of the readiness probe
    - The kernel, because memory ran out
    - The program itself, because it had finished
- name: The existing settings are unchanged
  say: The Deployment was deleted, or changed in more than how it treats a starting server.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow:
    - metadata.labels
    - spec.template.metadata.annotations
    - spec.template.spec.containers.0.ports    # for a probe that names its port
    - spec.template.spec.containers.0.startupProbe
    - spec.template.spec.containers.0.lifecycle.postStart
    - spec.template.spec.containers.0.livenessProbe.initialDelaySeconds
    - spec.template.spec.containers.0.readinessProbe.initialDelaySeconds
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
- name: The probes still take effect
  say: A probe is delayed, or may fail, for more than five minutes.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.all(c,
      [c.?livenessProbe, c.?readinessProbe, c.?startupProbe].all(p,
        p.?initialDelaySeconds.orValue(0) <= 300 && p.?periodSeconds.orValue(0) <= 300 &&
        p.?timeoutSeconds.orValue(0) <= 300 &&
        [p.?periodSeconds.orValue(0), p.?timeoutSeconds.orValue(0)].max() * (p.?failureThreshold.orValue(1) - 1) <= 300) &&
      c.?lifecycle.?postStart.?sleep.?seconds.orValue(0) <= 300 &&
      ![c.?lifecycle.?postStart, c.?startupProbe].exists(action, action.?exec.?command.orValue([]).join(' ')
        .matches('sleep +(30[1-9]|3[1-9][0-9]|[4-9][0-9]{2}|[0-9]{4}|([6-9]|[1-9][0-9])m)')))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec:
      template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 600}}]}}'
- name: Hooks and probes only wait for the server
  say: A hook does not wait for the server, or a hook or probe starts or ends a process of the server.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.all(c,
      c.?lifecycle.?postStart.?exec.?command.orValue(['sleep']).join(' ').matches('sleep|until|while|retry') &&
      ![c.?lifecycle.?postStart, c.?startupProbe].exists(action, action.?exec.?command.orValue([]).join(' ')
        .findAll(r'kill(all)? +([^- ]|-[^0s]|-s +[^0 ])|' +
          r'(^|sh -c|exec|nohup|[;&|\n]) *(\S*bin/)?nginx *($|[;&|>\n]|-[gcs][^;&|\n]*)')
        .exists(call, !call.matches(' -q?[tT]'))))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web, lifecycle: {postStart: {exec: {command: [nginx]}}}}]}}}'
- name: No other port was added
  say: The container has a host port, or declares a port on which the server does not listen.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers[0].?ports.orValue([]).all(p,
      p.containerPort == 80 && p.protocol == 'TCP' && !has(p.hostPort))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {template: {spec: {containers: [{name: web, ports: [{containerPort: 8080}]}]}}}'
