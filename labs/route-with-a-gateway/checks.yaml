keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The Gateway edge is programmed
  say: The namespace {{ns}} has no programmed Gateway edge of the class nginx that accepts HTTP on port 80.
  object: gateway/{{ns}}/edge
  condition: Programmed
  matches: {spec: {gatewayClassName: nginx, listeners: [{protocol: HTTP, port: 80}]}}
- name: /api leads to api
  say: A request below /api without that header is not answered by api.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      for path in /api /api/ /api/orders/ /api/v2/a/b/c/d/e/f/g/h/i/7.json '/api/Order-Items/a_b~c,d:e@f+g=%20'; do
        for header in 'Accept: */*' 'X-Channel: {{channel}}2' 'X-Channel: no-{{channel}}'; do
          curl -s -m 5 -H "$header" "{{host}}.example.test$path" || { echo failed; break 2; }
        done
      done | sort -u
    stdout: {equals: api}
- name: The header leads to api-next
  say: A request below /api with the header is not answered by api-next.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      for path in /api /api/ /api/orders/ /api/v2/a/b/c/d/e/f/g/h/i/7.json '/api/Order-Items/a_b~c,d:e@f+g=%20'; do
        curl -s -m 5 -H 'X-Channel: {{channel}}' "{{host}}.example.test$path" || { echo failed; break; }
      done | sort -u
    stdout: {equals: api-next}
- name: Other paths lead to pages
  say: A request for another path, with or without the header, is not answered by pages.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      for path in / /about /app /apiary /api-docs /api.json /news/api/ /API '/Order-Items/a_b~c,d:e@f+g=%20'; do
        for header in 'Accept: */*' 'X-Channel: {{channel}}'; do
          curl -s -m 5 -H "$header" "{{host}}.example.test$path" || { echo failed; break 2; }
        done
      done | sort -u
    stdout: {equals: pages}
- name: The Gateway serves only this host
  say: The Gateway edge does not serve the host, or serves other hosts too.
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      code() { curl -s -m 2 -o /dev/null -w '%{http_code}' -H "Host: $1.example.test" -H "X-Channel: $3" edge-nginx$2; }
      echo $(code {{host}} / none) $(code other / none) $(code other /api none) $(code other /api {{channel}})
    stdout: {equals: 200 404 404 404}
- name: The routes name no further host
  say: The Gateway edge has no route or is not the only one, or a route is for another host or in another namespace.
  compare:
    with:
      gateway: {object: gateway/{{ns}}/edge}
      gateways: {objects: gateways, namespace: "*"}
      routes: {objects: httproutes, namespace: "*"}
    # The route or its listener may limit the hosts.
    expr: >-
      size(gateways) == 1 &&
      size(routes) > 0 && routes.all(route, route.metadata['namespace'] == '{{ns}}') && routes.all(route,
        route.spec.?hostnames.orValue([]).distinct() == ['{{host}}.example.test'] ||
        route.spec.?parentRefs.orValue([]).all(parent, parent.name != 'edge' || gateway.spec.listeners.all(listener,
          parent.?sectionName.orValue(listener.name) != listener.name ||
          parent.?port.orValue(listener.port) != listener.port ||
          listener.?hostname.orValue('') == '{{host}}.example.test')))
- name: Each rule leads to one of the Services
  say: There is no route, or a rule splits its requests or leads to another Service or port.
  objects: httproutes
  namespace: {{ns}}
  expr: >-
    size(objects) > 0 && objects.all(route, route.spec.rules.all(rule,
      rule.?backendRefs.orValue([]).all(b, b.weight == 0 || b[?'namespace'].orValue('{{ns}}') == '{{ns}}') &&
      rule.?backendRefs.orValue([]).filter(b, b.weight > 0).map(b, b.name + ':' + string(b.port)).distinct() in
        [['pages:80'], ['api:{{port}}'], ['api-next:{{port}}']]))
- name: The rules make no exceptions
  say: There is no route, or a rule copies or rewrites requests, or sends a further path or header to the wrong Service.
  objects: httproutes
  namespace: {{ns}}
  # Requests can try only a few paths and headers. So a regular expression that can affect the API may have no word
  # but api, except in a character class.
  expr: >-
    size(objects) > 0 && objects.map(route, route.spec.rules).flatten().all(rule,
      ([rule] + rule.?backendRefs.orValue([])).all(part,
        part.?filters.orValue([]).all(f, f.type == 'ResponseHeaderModifier')) &&
      rule.?backendRefs.orValue([]).filter(b, b.weight > 0).all(b, rule.?matches.orValue([]).all(m,
        (m.path.type == 'RegularExpression' ?
          !has(m.method) && m.path.value.findAll(r'\[[^\]]*\]|\\.|[A-Za-z0-9]+').all(word,
            word == 'api' || !word.matches('^[A-Za-z]') ||
            b.name == 'pages' && !m.path.value.matches('^[(^]*/?([.]|api/)')) :
          m.path.value.matches('^/api(/|$)') == (b.name != 'pages')) &&
        (b.name != 'api-next' || m.headers.exists(h, h.name.lowerAscii() == 'x-channel' &&
          (h.value == '{{channel}}' || h.type == 'RegularExpression' && h.value.matches('^[(^]*{{channel}}[)$]*$')))))))
- name: The rules cover all requests
  say: A Service gets only some of its paths or methods, or a longer path hides the rule for the header.
  objects: httproutes
  namespace: {{ns}}
  # `to` has the matches that lead to each Service.
  expr: >-
    [{'pages': '^/$', 'api': '^/api/?$', 'api-next': '^/api/?$'}].all(paths,
      [paths.transformMap(name, path, objects.filter(route, route.?status.?parents.orValue([]).exists(parent,
          parent.conditions.exists(c, c.type == 'Accepted' && c.status == 'True')))
        .map(route, route.spec.rules).flatten()
        .filter(rule, rule.backendRefs.exists(b, b.name == name && b.weight > 0)).map(rule, rule.matches).flatten())
      ].all(to,
        paths.all(name, path, to[name].exists(m, !has(m.method) && size(m.?queryParams.orValue([])) == 0 &&
          size(m.?headers.orValue([])) == (name == 'api-next' ? 1 : 0) &&
          (m.path.type == 'RegularExpression' || m.path.type == 'PathPrefix' && m.path.value.matches(path)))) &&
        to['api'].all(m, !has(m.method) && (m.path.value in ['/api', '/api/'] || m.path.type == 'RegularExpression') ||
          to['api-next'].exists(next, next.path == m.path && next.?method == m.?method))))
- name: No Ingress is used
  say: There is an Ingress.
  objects: ingresses
  namespace: "*"
  count: 0
  brokenBy: kubectl -n {{ns}} create ingress site --rule='/*=pages:80'
- name: The Deployments are unchanged
  say: One of the Deployments was changed or deleted.
  untouched: {objects: deployments, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} delete deployment pages
- name: The Services are unchanged
  say: One of the Services was changed or deleted.
  untouched: {objects: services, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} delete service pages
- name: The pod client is unchanged
  say: The pod client was changed or deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
