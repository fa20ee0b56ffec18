keepHealthy: {afterRestart: true, strict: true}
checks:
- name: Both versions answer, and no request fails
  say: One of the versions gets no requests, or some requests fail.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      site={{host}}.example.test
      echo $(for i in $(seq 75); do curl -s -m 9 $site; curl -s -m 9 -X POST $site/news; done | sort -u)
    stdout: {equals: current next}
- name: The next version has {{percent}} % of the weight
  say: The route does not give pages-next {{percent}} % of the weight and pages the rest, or it has a filter.
  points: 2
  object: httproute/{{ns}}/site
  expr: >-
    size(self.spec.rules) > 0 && self.spec.rules.all(r,
      ([r] + r.backendRefs).all(part, size(part.?filters.orValue([])) == 0) &&
      r.backendRefs.all(b, b.weight == 0 || b.kind == 'Service' && b.port == 80 &&
        b.?namespace.orValue('{{ns}}') + '/' + b.name in ['{{ns}}/pages', '{{other}}/pages-next']) &&
      r.backendRefs.exists(b, b.name == 'pages-next' && b.weight > 0) &&
      r.backendRefs.map(b, b.name == 'pages-next' ? b.weight * 100 : 0).sum() ==
      r.backendRefs.map(b, b.weight * {{percent}}).sum())
- name: Only this use is permitted
  say: The namespace {{other}} permits no reference, or a namespace permits more than the task asks for.
  objects: referencegrants
  namespace: "*"
  # A grant to its own namespace has no effect.
  expr: >-
    objects.exists(g, g.metadata['namespace'] == '{{other}}') && objects.all(g,
      g.spec.from.all(f, f['namespace'] == g.metadata['namespace']) ||
      g.metadata['namespace'] == '{{other}}' &&
        g.spec.from.all(f, f.kind == 'HTTPRoute' && f['namespace'] == '{{ns}}') &&
        g.spec.to.all(t, t.kind == 'Service' && t.?name.orValue('') == 'pages-next'))
- name: The route still matches every request
  say: No rule of the route matches all paths, methods and headers.
  object: httproute/{{ns}}/site
  expr: >-
    self.spec.rules.exists(r, size(r.?matches.orValue([])) == 0 || r.matches.exists(m,
      m.path == {'type': 'PathPrefix', 'value': '/'} && !has(m.method) &&
      size(m.?headers.orValue([]) + m.?queryParams.orValue([])) == 0))
  brokenBy: >-
    kubectl -n {{ns}} patch httproute site --type=json -p '[{op: add, path: /spec/rules/0/matches, value: [{method: GET}]}]'
- name: The Deployments are unchanged
  say: A Deployment was added, changed or deleted.
  untouched: {objects: deployments, namespace: "*", except: [edge-nginx], additions: false}
  brokenBy: kubectl -n {{other}} delete deployment admin
- name: The Services are unchanged
  say: A Service was added, changed or deleted.
  untouched: {objects: services, namespace: "*", except: [edge-nginx], additions: false}
  brokenBy: kubectl -n {{other}} delete service admin
- name: Only the current version is behind pages
  say: The Service pages leads to a pod that is not part of its Deployment.
  objects: pods
  namespace: {{ns}}
  selector: app=pages,!pod-template-hash
  expr: objects.all(pod, pod.status.phase != 'Running')
  brokenBy: kubectl -n {{ns}} run second --image=nginx:1.27 -l app=pages
- name: One route serves the same host
  say: A route was added or deleted, or the hostnames of site were changed.
  objects: httproutes
  namespace: "*"
  expr: size(objects) == 1 && objects[0].spec.hostnames == ['{{host}}.example.test']
  brokenBy: kubectl -n {{ns}} delete httproute site
- name: The Gateway is unchanged
  say: A Gateway was added, changed or deleted.
  untouched: {objects: gateways, namespace: "*", additions: false}
  brokenBy: kubectl -n {{ns}} delete gateway edge
- name: The pod client was kept
  say: The pod client was deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
- name: There is no Ingress
  say: An Ingress was added.
  untouched: {objects: ingresses, namespace: "*", additions: false}
  brokenBy: kubectl -n {{other}} create ingress next --rule=next.example.test/=pages-next:80
- name: No RoleBinding permits more
  say: A RoleBinding was added, changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", additions: false}
  brokenBy: kubectl -n {{other}} create rolebinding more --clusterrole=view --user=other
- name: No ClusterRoleBinding permits more
  say: A ClusterRoleBinding was added, changed or deleted.
  untouched: {objects: clusterrolebindings, additions: false}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=view --user=other
- name: The GatewayClass is unchanged
  say: The GatewayClass nginx was changed or deleted.
  untouched: {object: gatewayclass/nginx}
  brokenBy: kubectl label gatewayclass nginx changed=yes
- name: No connection is blocked
  say: A NetworkPolicy was added.
  untouched: {objects: networkpolicies, namespace: "*", additions: false}
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"},
      "spec": {"podSelector": {} } }' | kubectl -n {{other}} create -f -
