keepHealthy: {afterRestart: true, strict: true}
checks:
- name: /api leads to api
  say: A request for /api or a path below it is not answered by api.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      echo $(for path in /api /api/ /api/orders/7 /api/V2/a-b/_c/~d@e,f:g/h.json; do
        curl -s -m 9 {{host}}.example.test$path
      done)
    stdout: {equals: api api api api}
- name: Other paths lead to pages
  say: A request for another path is not answered by pages.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      for path in / /about /app /news/today /apiary /api-docs /api2 /api.html /api_v2 /apis /v1/api; do
        echo "$(curl -s -m 9 {{host}}.example.test$path)."
      done | sort -u
    stdout: {equals: pages.}
- name: Only this host is served
  say: The host is not served, or other hosts are served too.
  points: 1
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      curl -s -m 9 -o /dev/null -w '%{http_code} ' {{host}}.example.test/
      for path in / /api; do
        curl -s -m 9 -H 'Host: other.example.test' {{host}}.example.test$path | grep -xE 'api|pages'
      done
      echo only
    stdout: {equals: 200 only}
- name: The Ingress is called site
  say: The namespace {{ns}} has no Ingress site whose own rules cover the paths of both Services.
  object: ingress/{{ns}}/site
  expr: >-
    ['api', 'pages'].all(name, self.spec.rules.exists(rule,
      rule.?http.?paths.orValue([]).exists(p, p.backend.service.name == name && p.pathType != 'Exact' &&
        !p.?path.orValue('').matches(name == 'api' ? r'^/api/\w' : r'^/\w'))))
- name: There are no further routes
  say: >-
    There is no Ingress, or one has another class, serves another host, sends a path to a wrong backend, or has an
    annotation that can change, redirect or reject requests.
  objects: ingresses
  namespace: {{ns}}
  # Requests can try only a few hosts and paths. The listed annotations do not affect where a request goes.
  expr: >-
    size(objects) > 0 && objects.all(i,
      i.spec.?ingressClassName.or(i.metadata.?annotations[?'kubernetes.io/ingress.class']).orValue('nginx') == 'nginx' &&
      i.metadata.?annotations.orValue({}).all(key, value,
        !key.startsWith('nginx.ingress.kubernetes.io/') || value.lowerAscii() in ['false', 'off', 'http'] ||
        key.matches('/(use-regex|ssl-redirect|load-balance|service-upstream|upstream-hash-by|preserve-trailing)') ||
        key.matches('timeout|size|buffer|cors|affinity|session-cookie|next-upstream|http-version|-log$')) &&
      !(i.spec.?defaultBackend.?service.?name.orValue('') in ['api', 'pages']) &&
      i.spec.rules.all(rule, rule.host == '{{host}}.example.test' &&
        rule.?http.?paths.orValue([]).all(p, p.backend.service.?port.?name.orValue('http') == 'http' &&
          (p.backend.service.name == 'api'
            ? p.backend.service.port.?number.orValue({{port}}) == {{port}} && p.path.matches('^/[(]?api($|[/()$[])')
            : p.backend.service.name == 'pages' && p.backend.service.port.?number.orValue(80) == 80 &&
              !p.?path.orValue('').startsWith('/api/')))))
- name: The Deployments are unchanged
  say: One of the Deployments was changed or deleted.
  untouched: {objects: deployments, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} delete deployment pages
- name: The Services are unchanged
  say: One of the Services was changed or deleted.
  untouched: {objects: services, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} delete service pages
- name: The IngressClass still works
  say: The IngressClass nginx was deleted, has another controller, or is no longer the default.
  object: ingressclass/nginx
  matches:
    metadata: {annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
    spec: {controller: k8s.io/ingress-nginx}
  brokenBy: kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class-
- name: The pod client was kept
  say: The pod client was deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
- name: No other namespace claims the host
  say: An Ingress outside {{ns}} competes for the requests to the host.
  objects: ingresses
  namespace: "*"
  matches: {metadata: {namespace: {$ne: {{ns}}}}, spec: {rules: [{host: "{{host}}.example.test"}]}}
  count: 0
  brokenBy: kubectl -n default create ingress site --rule='{{host}}.example.test/news=pages:80'
