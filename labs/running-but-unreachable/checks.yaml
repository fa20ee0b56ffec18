keepHealthy: {afterRestart: true, strict: true}
checks:
- name: Both pods get traffic, for as long as they answer
  say: The Deployment {{app}} does not have two ready pods whose health is checked over HTTP, and often enough.
  object: deployment/{{ns}}/{{app}}
  matches: {status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}}
  # If the server hangs, the first probe comes up to a period later. Each lasts until its timeout, and the next one
  # waits for it. The limit has one second to spare, for the default timeout.
  # The probe asks for a page of the image, or the template can give each pod another one.
  # A command must pass the failure on: a pipeline has the exit code of its last program.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    self.spec.template.spec.containers.exists(c, has(c.readinessProbe) && [c.readinessProbe].all(probe,
      probe.periodSeconds + probe.timeoutSeconds +
        [probe.periodSeconds, probe.timeoutSeconds].max() * (probe.failureThreshold - 1) <= 121 &&
      (has(probe.httpGet)
        ? !has(probe.httpGet.host) && (c.image.contains('nginx') || probe.httpGet.port == 80) &&
          (probe.httpGet.path.matches('^/?(index[.]html|50x[.]html)?([?].*)?$') ||
            has(c.command) || has(c.args) || c.?lifecycle.?postStart.hasValue() ||
            has(c.volumeMounts) && [self.spec.template.spec].all(pod,
              has(pod.initContainers) || size(pod.containers) > 1 || pod.volumes.exists(v, !has(v.emptyDir))))
        : probe.exec.command.join(' ').matches('(curl|wget) .*(localhost|127[.]0[.]0[.]1|0[.]0[.]0[.]0|::1|[$])|' +
            '(?s:/dev/tcp/(localhost|127[.]0[.]0[.]1)/80.*(GET|HEAD) / .*grep )') &&
          !probe.exec.command.exists(word, word.matches('([|][|]|;) *(true|:|exit 0|echo[^;&]*$)') ||
            !probe.exec.command.join(' ').contains('pipefail') &&
              word.matches('[^|][|] *(head|tail|cat|tee|wc|tr|cut|sort)( [^|;&)`]*)?([|][|] *exit 1)?$')))))
- name: The readiness probe can fail
  say: The command of a readiness probe succeeds even if the server does not answer.
  object: deployment/{{ns}}/{{app}}
  # If other commands follow the request, the script must end with a test, or have another way to fail.
  # By themselves, echo, awk and sed pass no failure on, and ! turns it into a success.
  # A command in the background fails nothing, and outside bash, &> puts it there too.
  # Without an answer, curl's status code is 000, which passes a test that only excludes errors or asks for digits.
  expr: >-
    self.spec.template.spec.containers.map(c, c.?readinessProbe.?exec.?command.orValue([]).join(' ').trim()).all(script,
      (!script.matches(script.contains('bash') ? r'[^&>|]&(\s|$)' : r'[^&>]&(\s|>|$)') || script.contains('wait $')) &&
      !script.matches(r'-c ! *(curl|wget) [^;&\n]*$') &&
      !script.matches(r'(curl|wget) .*([|][|]|;) *(pgrep|pidof|ps|nc|nginx|(test|\[) -[ef]) [^;&]*$') &&
      (!script.matches('http_code.*( -lt | -le | -ne | != |grep( -[a-zA-Z]+)* -[a-zA-Z]*v)') ||
        script.matches(r'\b000\b| -g[et] | -ne 0|(-ne|!=) "?[24]0|[)]"? *(&&|[|][|])|pipefail|(set|sh) -[a-z]*e')) &&
      (!script.matches(r'''http_code.*[|] *grep( -[qEx]+)* ["']?\^?(\[0-9\]|[.])+([+*]|[{]3[}])?[$]?["']?$''') ||
        script.matches(r'\b000\b|&&|pipefail|(set|sh) -[a-z]*e')) &&
      !script.matches(r'-c echo [^;&|\n]*$') &&
      (!script.matches(r'[^|][|] *(awk [^|;&]*|sed [^|;&)`]*)$') || script.matches('exit|pipefail')) &&
      (!script.matches(r'(?s)(curl|wget) .*(;|[^\\&|]\n|[|][|]).') ||
        script.matches(r'(curl|wget|grep|test|\[) [^;|\n]*;?$|exit( +"?[1-9$]|$)|false|(set|sh) -[a-z]*e')))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web,
      readinessProbe: {httpGet: null, exec: {command: [sh, -c, "curl localhost; date"]}}}]}}}'
- name: No healthy pod fails a probe
  say: A probe asks for a page or a port that the server of a new pod does not have.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.all(c, ['command', 'args', 'lifecycle', 'volumeMounts'].exists(field, field in c) ||
      [c.?livenessProbe.?httpGet.?port.or(c.?livenessProbe.?tcpSocket.?port).orValue(80)].all(port,
        port == 80 || c.name != 'web' ||
        c.?ports.orValue([]).exists(p, p.?name.orValue('') == port && p.containerPort == 80)) &&
      ['livenessProbe', 'readinessProbe', 'startupProbe'].all(probe,
        ([c[?probe].?exec.?command.orValue([]).join(' ')].map(script,
          script.matches('wget|curl.* (-[a-zA-Z]*f|--fail)|200') && !script.matches('404|HTTP'),
          script.findAll(r'(localhost|127.0.0.1)(:80)?/[\w./-]*').map(address, address.find('/.*'))).flatten() +
          (probe == 'readinessProbe' ? [] : [c[?probe].?httpGet.?path.orValue('/')])
        ).all(path, path.matches('^/?(index[.]html|50x[.]html)?([?].*)?$'))))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {port: 80, path: /missing}}}]}}}'
- name: A pod leaves the Service before it is restarted
  say: A pod that stops answering would be restarted before it is taken out of the Service, or at the same time.
  object: deployment/{{ns}}/{{app}}
  # At worst, the liveness probe comes just after the server hangs, and the readiness probe a whole period later.
  expr: >-
    self.spec.template.spec.containers.all(c, !has(c.livenessProbe) || !has(c.readinessProbe) ||
      has(c.livenessProbe.exec) && !c.livenessProbe.exec.command.exists(w, w.matches('curl|wget|/dev/tcp')) ||
      [c.livenessProbe.periodSeconds, c.livenessProbe.timeoutSeconds].max() * c.livenessProbe.failureThreshold >
        [c.readinessProbe.periodSeconds, c.readinessProbe.timeoutSeconds].max() * c.readinessProbe.failureThreshold &&
      [[c.livenessProbe, c.readinessProbe].map(probe,
        probe.timeoutSeconds + [probe.periodSeconds, probe.timeoutSeconds].max() * (probe.failureThreshold - 1))
      ].all(seconds, seconds[0] >= seconds[1] + c.readinessProbe.periodSeconds))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {port: 80}, periodSeconds: 1}}]}}}'
- name: The Service delivers the page
  say: A request to the Service {{app}} does not get the page at /.
  exec-in:
    namespace: {{ns}}
    selector: app={{app}}
    command: [sh, -c, "curl -fsS -m 2 http://{{app}}/ || wget -qO- -T 2 http://{{app}}/"]    # it may run in a sidecar
    stdout: {matches: '^<!DOCTYPE html>[\s\S]*<title>Welcome to nginx!</title>[\s\S]*<body>\s*<h1>Welcome to nginx!</h1>\s*</body>\s*</html>\s*$'}
- name: The Service is unchanged
  say: The Service {{app}} was changed or deleted.
  untouched: {object: service/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"publishNotReadyAddresses":true}}'
