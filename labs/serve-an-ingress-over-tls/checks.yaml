keepHealthy: {afterRestart: true, strict: true, except: ["ingress/{{ns}}/site"]}
checks:
- name: The site answers over HTTPS with the certificate
  say: A client that trusts only this certificate does not get every path of the site.
  points: 3
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      echo $(for path in / /news; do curl -s -m 2 --cacert /trusted/ca.crt https://{{host}}.example.test$path; done)
    stdout: {equals: pages pages}
- name: Plain HTTP redirects to HTTPS
  say: A request over plain HTTP is not redirected to HTTPS.
  points: 1
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      for path in / /news; do curl -sI -m 2 http://{{host}}.example.test$path; done |
        grep -ic '^location: https://{{host}}.example.test'
    stdout: {equals: "2"}
- name: No path is exempt from the redirect
  say: No Ingress has TLS, or one of them serves its paths over plain HTTP.
  objects: ingresses
  namespace: {{ns}}
  expr: >-
    objects.exists(i, has(i.spec.tls)) && objects.map(i, i.metadata.?annotations.orValue({})).all(notes,
      !(notes[?'nginx.ingress.kubernetes.io/ssl-redirect'].orValue('').lowerAscii() in ['false', 'f', '0']) ||
      notes[?'nginx.ingress.kubernetes.io/force-ssl-redirect'].orValue('') == 'true')
- name: The site keeps its Ingress class
  say: An Ingress in {{ns}} does not have the class nginx.
  objects: ingresses
  namespace: {{ns}}
  expr: >-
    objects.all(i,
      i.spec.?ingressClassName.or(i.metadata.?annotations[?'kubernetes.io/ingress.class']).orValue('') == 'nginx')
  brokenBy: kubectl -n {{ns}} create ingress other --class=other --rule='other.test/*=pages:80'
- name: The site keeps its host
  say: An Ingress serves other hosts than {{host}}.example.test, or is not in {{ns}}.
  objects: ingresses
  namespace: "*"
  expr: >-
    objects.all(i, i.metadata['namespace'] == '{{ns}}' && !has(i.spec.defaultBackend) &&
      i.spec.?tls.orValue([]).all(tls, tls.?hosts.orValue([]).all(h, h in ['{{host}}.example.test', '*.example.test'])) &&
      i.spec.rules.all(rule, rule.?host.orValue('') == '{{host}}.example.test'))
  brokenBy: kubectl -n {{ns}} create ingress all --class=nginx --rule='/*=pages:80'
- name: The site keeps its paths and clients
  say: An Ingress in {{ns}} changes or loses paths, sends one elsewhere, or has an annotation that changes whom or what it serves.
  objects: ingresses
  namespace: {{ns}}
  expr: >-
    objects.exists(i, i.spec.?rules.orValue([]).exists(rule, rule.?http.?paths.orValue([]).exists(p,
      p.pathType != 'Exact' && p.?path.orValue('/') in ['', '/', '/.*', '/(.*)']))) &&
    objects.all(i,
      i.spec.?rules.orValue([]).all(rule, rule.?http.?paths.orValue([]).all(p, p.backend.service.name == 'pages' &&
        (p.backend.service.port.?number.orValue(0) == 80 || p.backend.service.port.name == 'http'))) &&
      i.metadata.?annotations.orValue({}).all(key, value, !key.startsWith('nginx.ingress.kubernetes.io/') || value == 'false' ||
        key.matches('/((force-)?ssl-.*|hsts.*|backend-protocol|use-regex|preserve-trailing-slash)$') ||
        key.matches('(/proxy-.*-(timeout|size)|-log|-redirect-code|-buffering)$')))
  brokenBy: kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/rewrite-target=/old
- name: The controller uses plain HTTP to reach the pods
  say: An Ingress in {{ns}} makes the controller use a protocol that the pods do not accept.
  objects: ingresses
  namespace: {{ns}}
  # The simulated controller ignores these annotations. With a real one, the requests would fail.
  expr: >-
    objects.all(i, i.metadata.?annotations[?'nginx.ingress.kubernetes.io/backend-protocol'].orValue('HTTP')
      .upperAscii() in ['HTTP', 'AUTO_HTTP'] &&
      i.metadata.?annotations[?'nginx.ingress.kubernetes.io/ssl-passthrough'].orValue('').lowerAscii() != 'true')
  brokenBy: kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/backend-protocol=HTTPS
- name: The client has no copy of the key
  say: The pod client has a private key in a file.
  exec-in: {pod: client, namespace: {{ns}}, command: [sh, -c, '! grep -rls "PRIVATE KEY" /tmp /home | grep .']}
  brokenBy: kubectl -n {{ns}} exec -i client -- sh -c 'cat > /tmp/key' < tls.key
- name: The node has no copy of the key
  say: A file on node-1 holds the key of the site.
  onNode:
    node: node-1
    # A part of tls.key, as it is and in Base64. Pods may mount the Secret.
    run: |
      ! grep -rlsF -e 'TE03nJS9DYCikUr9c2rXmrot' -e VEUwM25KUzlEWUNpa1VyOWMy \
        $(ls -d /* | grep -vxE '/(dev|proc|sys)') | grep -v ^/var/lib/kubelet/pods/
  brokenBy: kubeloop ssh node-1 -- 'cat > /root/key' < tls.key
- name: The client's trusted certificate is unchanged
  say: The ConfigMap trusted was changed or deleted.
  untouched: {object: configmap/{{ns}}/trusted}
  brokenBy: kubectl -n {{ns}} delete configmap trusted
- name: The pod client was kept
  say: The pod client was deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
- name: The Deployment is unchanged
  say: The Deployment pages was changed or deleted.
  untouched: {object: deployment/{{ns}}/pages}
  brokenBy: kubectl -n {{ns}} set env deployment/pages TLS=on
- name: The Service is unchanged
  say: The Service pages was changed or deleted.
  untouched: {object: service/{{ns}}/pages}
  brokenBy: kubectl -n {{ns}} patch service pages -p '{"spec":{"type":"NodePort"}}'
- name: The key stays private
  say: A ConfigMap, an Ingress, a pod, or a Secret outside {{ns}}, holds a private key.
  compare:
    with:
      maps: {objects: configmaps, namespace: "*"}
      ingresses: {objects: ingresses, namespace: "*"}
      pods: {objects: pods, namespace: "*"}
      secrets: {objects: secrets, namespace: "*"}
    # The second pattern is the start of a private key in Base64.
    expr: >-
      (maps + ingresses + pods + secrets.filter(secret, secret.metadata['namespace'] != '{{ns}}')).all(o,
        !'%s'.format([o]).matches('PRIVATE KEY|LS0tLS1CRUdJTiB(SU0Eg|FQyB|QUklW)'))
  brokenBy: kubectl -n default create secret tls astray --cert=tls.crt --key=tls.key
