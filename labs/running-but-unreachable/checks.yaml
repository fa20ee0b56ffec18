keepHealthy: true
checks:
- name: Both pods get traffic, for as long as they answer
  say: The Deployment {{app}} does not have two ready pods whose health is checked over HTTP, and often enough.
  object: deployment/{{ns}}/{{app}}
  matches: {status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}}
  # If the server hangs, the first probe comes up to a period later. Each lasts until its timeout, and the next one
  # waits for it. The limit has one second to spare, for the default timeout.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    self.spec.template.spec.containers.exists(c, c.image.contains('nginx') && [c.readinessProbe].all(probe,
      probe.periodSeconds + probe.timeoutSeconds +
        [probe.periodSeconds, probe.timeoutSeconds].max() * (probe.failureThreshold - 1) <= 121 &&
      !has(probe.httpGet.host) && probe.httpGet.path.matches('^/?(index[.]html|50x[.]html)?([?].*)?$')))
- name: The web server is unchanged
  say: The web server has another image, or a command, a hook or a volume.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.exists(c, c.image.matches('^(docker.io/)?(library/)?nginx:1[.]27$') &&
      ['command', 'args', 'lifecycle', 'volumeMounts'].all(field, !(field in c)))
  brokenBy: kubectl -n {{ns}} set image deployment {{app}} web=nginx:1.26
- name: No probe restarts containers
  say: A container has a liveness probe or a startup probe.
  object: deployment/{{ns}}/{{app}}
  matches: {spec: {template: {spec: {containers: {$all: {livenessProbe: null, startupProbe: null}}}}}}
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {port: 80}}}]}}}'
- name: The Service delivers the page
  say: A request to the Service {{app}} does not get the page at /.
  exec-in:
    namespace: {{ns}}
    selector: app={{app}}
    command: [curl, -fsS, -m, "2", "http://{{app}}/"]
    stdout: {contains: Welcome to nginx}
- name: The Service is unchanged
  say: The Service {{app}} was changed or deleted.
  untouched: {object: service/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"publishNotReadyAddresses":true}}'
