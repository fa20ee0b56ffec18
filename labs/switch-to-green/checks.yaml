keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The green version is ready
  say: The Deployment {{app}}-green does not have 3 ready replicas of nginx:1.27.
  object: "deployment/{{ns}}/{{app}}-green"
  matches:
    spec: {replicas: 3}
    status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  expr: >-
    self.spec.template.spec.containers.exists(c,
      c.image.matches('^(([a-z0-9-]+[.])?docker[.]io/)?(library/)?nginx:1[.]27(@|$)') &&
      [c.?command.orValue([]) + c.?args.orValue([])].all(words, words == [] || words.exists(w, w.contains('nginx'))))
- name: The green pods are checked like the blue ones
  say: The Deployment {{app}}-green does not have the readiness probe of the blue one.
  object: "deployment/{{ns}}/{{app}}-green"
  expr: >-
    self.spec.template.spec.containers.exists(c, has(c.readinessProbe) && has(c.readinessProbe.httpGet) &&
      c.readinessProbe.httpGet.?path.orValue('/') == '/' && c.readinessProbe.httpGet.?scheme.orValue('HTTP') == 'HTTP' &&
      !has(c.readinessProbe.httpGet.host) && !has(c.readinessProbe.httpGet.httpHeaders) &&
      (c.readinessProbe.httpGet.port == 80 ||
        c.?ports.orValue([]).exists(p, p.containerPort == 80 && p.?name.orValue('') == c.readinessProbe.httpGet.port)))
- name: All customers get the green version
  say: The Service does not lead to the three green pods alone.
  points: 2
  objects: endpointslices
  namespace: "{{ns}}"
  selector: kubernetes.io/service-name={{app}}
  matches: {endpoints: {$size: 3, $all: {targetRef: {name: {$regex: "^{{app}}-green-"}}, conditions: {ready: true}}}}
  count: 1
- name: The switch survives a rollout
  say: After a rollout, the Service would lack the green pods, or also select the blue ones.
  compare:
    with:
      service: {object: "service/{{ns}}/{{app}}"}
      deployments: {objects: deployments, namespace: "{{ns}}"}
    expr: >-
      !('pod-template-hash' in service.spec.selector) &&
      deployments
        .filter(d, service.spec.selector.all(key, value, d.spec.template.metadata.labels[?key] == optional.of(value)))
        .map(d, d.metadata.name) == ['{{app}}-green']
- name: The versions were never mixed
  say: At one moment, the Service led to ready pods of both versions.
  history:
    never:
      objects: endpointslices
      namespace: "{{ns}}"
      selector: kubernetes.io/service-name={{app}}
      expr: >-
        has(self.endpoints) && self.endpoints != null && [true, false].all(blue,
          self.endpoints.exists(e, e.conditions.ready && e.targetRef.name.startsWith('{{app}}-blue-') == blue))
      count: {$gte: 1}
  brokenBy: kubectl -n {{ns}} set selector service {{app}} app={{app}}
- name: Green never had two versions
  say: At one moment, {{app}}-green had ready pods of nginx:1.27 and of another version.
  history:
    never:
      objects: pods
      namespace: "{{ns}}"
      expr: >-
        [true, false].all(next, objects.exists(pod,
          pod.metadata.?generateName.orValue('').matches('^{{app}}-green-[a-z0-9]+-$') &&
          'pod-template-hash' in pod.metadata.?labels.orValue({}) &&
          pod.status.?containerStatuses.orValue([]).exists(c, c.ready) &&
          pod.spec.containers.exists(c, c.image.matches('nginx:1[.]27(@|$)')) == next))
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}}-green '*=nginx:1.26'
- name: The Service always answered
  say: At one moment, the Service had no ready pod.
  history: {always: {noDowntime: {service: "{{ns}}/{{app}}"}}}
  brokenBy: kubectl -n {{ns}} set selector service {{app}} app=nothing
- name: Connections succeed
  say: Connections to the Service {{app}} fail.
  reaches: {namespace: "{{ns}}", to: "{{app}}:80"}
  brokenBy: >-
    kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
- name: Connections from other namespaces succeed
  say: Connections to the Service {{app}} from another namespace fail.
  reaches: {namespace: kube-public, to: "{{app}}.{{ns}}:80"}
  brokenBy: kubectl -n {{ns}} set selector service {{app}} app=nothing
- name: The Service always led to the web server's port
  say: At one moment, port 80 of the Service was gone or led to a port on which no pod listens, or the Service did not choose among all ready pods.
  history:
    always:
      object: "service/{{ns}}/{{app}}"
      expr: >-
        self.spec.ports.exists(p, p.port == 80 && p.protocol == 'TCP' && (p.targetPort == 80 || type(p.targetPort) == string)) &&
        !self.spec.?publishNotReadyAddresses.orValue(false) &&
        ['internalTrafficPolicy', 'externalTrafficPolicy', 'trafficDistribution'].all(field,
          !(self.spec[?field].orValue('') in ['Local', 'PreferSameNode']))
  brokenBy: >-
    kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
- name: The blue version stays
  say: The Deployment {{app}}-blue was changed or deleted, at least for a while.
  untouched: {object: "deployment/{{ns}}/{{app}}-blue", always: true}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}}-blue --replicas=0
- name: The blue pods were not restarted
  say: The Deployment {{app}}-blue was restarted, or one of its pods was deleted, replaced or restarted.
  compare:
    with:
      before: {objects: pods, namespace: "{{ns}}", atStart: true}
      now: {objects: pods, namespace: "{{ns}}", selector: colour=blue}
      blue: {object: "deployment/{{ns}}/{{app}}-blue"}
    expr: >-
      blue.metadata.annotations['deployment.kubernetes.io/revision'] == '1' &&
      before.all(old, now.exists(pod, pod.metadata.uid == old.metadata.uid && !has(pod.metadata.deletionTimestamp) &&
        has(pod.metadata.ownerReferences) && pod.status.containerStatuses.all(c, c.restartCount == 0)))
  brokenBy: kubectl -n {{ns}} delete pods -l colour=blue
- name: The blue pods stay reachable
  say: A NetworkPolicy would keep customers from the blue pods after a switch back.
  objects: networkpolicies
  namespace: "{{ns}}"
  # No Service leads to these pods any more, so `reaches` cannot name them.
  expr: >-
    [{'app': '{{app}}', 'colour': 'blue'}].all(blue, [objects.map(p, p.spec).filter(p, 'Ingress' in p.policyTypes &&
      p.?podSelector.?matchLabels.orValue({}).all(key, value, blue[?key] == optional.of(value)) &&
      p.?podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) ==
        (e.key in blue && (!has(e.values) || blue[e.key] in e.values))))
    ].all(policies, policies == [] || policies.exists(p, p.?ingress.orValue([]).exists(rule, !has(rule.from) ||
      rule.from.exists(peer, has(peer.ipBlock) || has(peer.namespaceSelector) && peer.all(key, peer[key] == {}))))))
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}}' |
      kubectl -n {{ns}} create -f -
