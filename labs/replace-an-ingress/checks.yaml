keepHealthy:
  strict: true
  afterRestart: true
  except: [ingress/{{ns}}/site]
checks:
- name: The Gateway edge is programmed
  say: The namespace {{ns}} has no Gateway edge of the class nginx with the condition Programmed.
  object: gateway/{{ns}}/edge
  condition: Programmed
  matches: {spec: {gatewayClassName: nginx}}
# The controller gives the Gateway the Service edge-nginx.
- name: The Gateway serves both applications over HTTPS
  say: Over HTTPS with the certificate, a path does not reach the same application as before, or other hosts do too.
  points: 3
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      ip=$(curl -sk -m 9 -o /dev/null -w '%{remote_ip}' https://edge-nginx)
      via="--resolve {{host}}.example.test:443:$ip --resolve {{host}}.example.test:80:$ip"
      for path in /news /api/orders /api / /apiary; do
        echo -n "$(curl -s -m 9 $via --cacert /trusted/ca.crt https://{{host}}.example.test$path) "
      done
      for path in /news /api/orders; do
        echo -n "$(curl -s -m 9 $via --cacert /trusted/ca.crt -d x https://{{host}}.example.test$path) "
      done
      other="--resolve other.example.test:443:$ip --resolve other.example.test:80:$ip"
      for url in https://other.example.test http://other.example.test; do curl -sk -m 9 $other $url/ $url/api; done |
        grep -qxE 'pages|api' || echo and no other host
    stdout: {contains: pages api api pages pages pages api and no other host}
- name: The routes do no more than the Ingress
  say: >-
    There is no route, or one is in another namespace, has other matches, rewrites, copies or splits requests, or
    serves a further host or port.
  compare:
    with:
      gateway: {object: gateway/{{ns}}/edge}
      routes: {objects: httproutes, namespace: "*"}
    # The applications answer every path alike, so no request shows a rewrite.
    expr: >-
      gateway.spec.listeners.all(l, l.port == (l.protocol == 'HTTPS' ? 443 : 80)) &&
      size(routes) > 0 && routes.all(route, route.metadata.namespace == '{{ns}}' &&
        route.spec.?rules.orValue([]).all(rule,
          rule.?matches.orValue([]).all(m, !has(m.method) &&
            size(m.?headers.orValue([]) + m.?queryParams.orValue([])) == 0 &&
            m.?path.?value.orValue('/') in
              {'PathPrefix': ['/', '/api', '/api/'], 'Exact': ['/', '/api']}[m.?path.?type.orValue('PathPrefix')]) &&
          [rule.?backendRefs.orValue([]).filter(b, b.weight > 0)].all(backends, size(backends) == 0 ||
            backends.all(b, b.name == backends[0].name && b.port == backends[0].port &&
              b.?namespace.orValue('{{ns}}') == '{{ns}}') &&
            (backends + [rule]).all(part, size(part.?filters.orValue([])) == 0) &&
            (route.spec.?hostnames.orValue([]) == ['{{host}}.example.test'] ||
              gateway.spec.listeners.all(l, l.?hostname.orValue('') == '{{host}}.example.test' ||
                !route.spec.?parentRefs.orValue([]).exists(p,
                  p.?sectionName.orValue(l.name) == l.name && p.?port.orValue(l.port) == l.port))))))
- name: The Gateway redirects HTTP to HTTPS
  say: Through the Gateway, a request over plain HTTP is not redirected to HTTPS.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      ip=$(curl -sk -m 9 -o /dev/null -w '%{remote_ip}' https://edge-nginx)
      via="--resolve {{host}}.example.test:443:$ip --resolve {{host}}.example.test:80:$ip"
      for path in / /news /api /api/orders; do
        curl -sI -m 9 $via http://{{host}}.example.test$path | tr -d '\r' |
          grep -ixE "location: https://{{host}}.example.test(:443)?$path"
      done | grep -c .
    stdout: {equals: "4"}
- name: The Gateway is the only way in
  say: There is still an Ingress, another Gateway, or another Service that is open to the outside.
  compare:
    with:
      ingresses: {objects: ingresses, namespace: "*"}
      gateways: {objects: gateways, namespace: "*"}
      services: {objects: services, namespace: {{ns}}, except: [edge-nginx]}
    expr: >-
      size(ingresses) == 0 && gateways.all(g, g.metadata.namespace == '{{ns}}' && g.metadata.name == 'edge') &&
      services.all(s, s.spec.type in ['ClusterIP', 'ExternalName'] && size(s.spec.?externalIPs.orValue([])) == 0)
- name: The Deployments are unchanged
  say: One of the Deployments was changed or deleted.
  untouched: {objects: deployments, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} delete deployment pages
- name: The Services are unchanged
  say: One of the applications' Services was changed or deleted.
  untouched: {objects: services, namespace: {{ns}}, allow: [metadata.labels, spec.clusterIP, spec.clusterIPs]}
  brokenBy: kubectl -n {{ns}} set selector service api app=pages
- name: The GatewayClass is kept
  say: The GatewayClass nginx is gone, or no longer accepted.
  object: gatewayclass/nginx
  condition: Accepted
  matches: {metadata: {deletionTimestamp: null}}
  brokenBy: kubectl delete gatewayclass nginx --wait=false
- name: The certificate is unchanged
  say: The Secret site-tls was changed or deleted.
  untouched: {object: secret/{{ns}}/site-tls, allow: [metadata.labels]}
  brokenBy: kubectl -n {{ns}} patch secret site-tls -p '{"stringData":{"more":"x"}}'
- name: The ConfigMap trusted is unchanged
  say: The ConfigMap trusted was changed or deleted.
  untouched: {object: configmap/{{ns}}/trusted, allow: [metadata.labels]}
  brokenBy: kubectl -n {{ns}} patch configmap trusted -p '{"data":{"more":"x"}}'
- name: The pod client was kept
  say: The pod client was deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
