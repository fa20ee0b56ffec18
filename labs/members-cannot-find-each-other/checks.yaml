keepHealthy: {afterRestart: true, strict: true}
checks:
- name: A member reaches the other by name
  say: A request from {{app}}-0 to {{app}}-1.{{peers}} does not arrive.
  reaches: {namespace: {{ns}}, pod: {{app}}-0, to: "{{app}}-1.{{peers}}:80"}
- name: It works in the other direction too
  say: A request from {{app}}-1 to {{app}}-0.{{peers}} does not arrive.
  reaches: {namespace: {{ns}}, pod: {{app}}-1, to: "{{app}}-0.{{peers}}:80"}
- name: A lookup returns all members
  say: A lookup of {{peers}} would not return all members while some are starting.
  object: service/{{ns}}/{{peers}}
  matches: {spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: {{app}}}}}
  expr: size(self.spec.selector) == 1    # each further label leaves members out, now or after an update
- name: Only the members have their label, and they are unchanged
  say: Another pod has or will get the label of the members, or a member has other labels or another image.
  compare:
    with:
      pods: {objects: pods, namespace: {{ns}}}
      before: {objects: pods, namespace: {{ns}}, atStart: true}
      crons: {objects: cronjobs, namespace: {{ns}}}
    # A restart changes the revision's hash, and may move a member to another zone.
    expr: >-
      crons.all(c, c.spec.jobTemplate.spec.template.?metadata.?labels.?app.orValue('') != '{{app}}') &&
      pods.filter(pod, !has(pod.metadata.deletionTimestamp) && !(pod.status.phase in ['Succeeded', 'Failed'])).all(pod,
        before.exists(old, old.metadata.name == pod.metadata.name)
        ? before.exists(old, old.metadata.name == pod.metadata.name &&
            pod.spec.containers[0].image == old.spec.containers[0].image &&
            [pod, old].all(p, p.metadata.labels.all(key, key.matches('^(topology.kubernetes.io/|controller-rev)') ||
              pod.metadata.labels[?key] == old.metadata.labels[?key])))
        : pod.metadata.?labels.?app.orValue('') != '{{app}}')
  brokenBy: kubectl -n {{ns}} run test --image=nginx:1.26 -l app={{app}}
- name: The StatefulSet is unchanged
  say: The StatefulSet {{app}} was changed.
  untouched: {object: statefulset/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} scale statefulset {{app}} --replicas=3
- name: The clients' Service is unchanged
  say: The Service {{app}} was changed or deleted.
  untouched: {object: service/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"publishNotReadyAddresses":true}}'
- name: Clients still reach the members
  say: Pods of other namespaces no longer reach the Service {{app}}.
  reaches: {namespace: default, to: "{{app}}.{{ns}}:80"}
  brokenBy: kubectl -n {{ns}} delete service {{app}}
- name: The lookup has no fixed addresses
  say: The name {{peers}} has an address that does not follow the members when they are replaced.
  objects: endpointslices
  namespace: {{ns}}
  selector: kubernetes.io/service-name={{peers}},endpointslice.kubernetes.io/managed-by!=endpointslice-controller.k8s.io
  matches: {endpoints: {$any: {addresses: {$exists: true}}}}
  count: 0
  brokenBy: |
    echo 'apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: fixed, labels: {kubernetes.io/service-name: {{peers}}}}
    addressType: IPv4
    endpoints: [{addresses: [10.244.9.9]}]' | kubectl -n {{ns}} create -f -
- name: No client is locked out
  say: A NetworkPolicy keeps some clients in the cluster from the members.
  compare:
    with: {policies: {objects: networkpolicies, namespace: {{ns}}}}
    # `specs` are the policies that select the pods. One of them must admit all namespaces.
    expr: >-
      ['{{app}}'].all(name, [policies.map(p, p.spec).filter(spec, 'Ingress' in spec.policyTypes &&
          spec.podSelector.?matchLabels.orValue({}).all(key, value, key == 'app' && value == name) &&
          spec.podSelector.?matchExpressions.orValue([]).all(e,
            (e.operator in ['In', 'Exists']) == (e.key == 'app' && name in e.?values.orValue([name]))))
        ].all(specs, specs == [] || specs.exists(spec, spec.?ingress.orValue([]).exists(rule,
          !has(rule.from) || rule.from.exists(peer, has(peer.namespaceSelector) && peer.all(key, peer[key] == {}))))))
  brokenBy: |
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: none}
    spec: {podSelector: {}}
    END
- name: No pod is locked in
  say: A NetworkPolicy keeps some pods from connections that they could open before.
  objects: networkpolicies
  namespace: "*"
  expr: >-
    objects.all(p, !('Egress' in p.spec.policyTypes) || objects.exists(open,
      open.metadata.namespace == p.metadata.namespace && open.spec.podSelector in [dyn({}), p.spec.podSelector] &&
      'Egress' in open.spec.policyTypes && open.spec.?egress.orValue([]).exists(rule, rule == {})))
  brokenBy: |
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: locked-in}
    spec: {podSelector: {}, policyTypes: [Egress]}
    END
