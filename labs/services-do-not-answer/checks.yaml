keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The Service {{app}} answers
  say: A request to port 80 of the Service {{app}} gets no answer.
  points: 2
  reaches: {namespace: {{ns}}, to: "{{app}}:80"}
- name: The Service orders answers
  say: A request to port 80 of the Service orders gets no answer.
  points: 2
  reaches: {namespace: {{ns}}, to: "orders:80"}
- name: The applications reach {{app}}
  say: A request from a pod of one of the Deployments to the Service {{app}} gets no answer.
  reaches: {namespace: {{ns}}, selector: "app in ({{app}},orders),pod-template-hash", to: "{{app}}:80"}
- name: The applications reach orders
  say: A request from a pod of one of the Deployments to the Service orders gets no answer.
  reaches: {namespace: {{ns}}, selector: "app in ({{app}},orders),pod-template-hash", to: "orders:80"}
# A policy that lists the learner's own clients is unlikely to name kube-node-lease.
- name: Other namespaces reach {{app}}
  say: A request from another namespace to the Service {{app}} gets no answer.
  reaches: {namespace: kube-node-lease, to: "{{app}}.{{ns}}:80"}
- name: Other namespaces reach orders
  say: A request from another namespace to the Service orders gets no answer.
  reaches: {namespace: kube-node-lease, to: "orders.{{ns}}:80"}
- name: Each Service leads to its own application
  say: At least one Service does not lead to the application with its name.
  objects: endpointslices
  namespace: {{ns}}
  count: {$gte: 2}
  matches:
    $in:
    - {metadata: {labels: {kubernetes.io/service-name: {{app}}}}, endpoints: [{targetRef: {name: {$regex: "^{{app}}-"}}}]}
    - {metadata: {labels: {kubernetes.io/service-name: orders}}, endpoints: [{targetRef: {name: {$regex: "^orders-"}}}]}
- name: The Services will find future pods too, and no others
  say: A Service would miss pods on other nodes or of the next rollout, or selects a pod from outside its Deployment.
  compare:
    with:
      services: {objects: services, namespace: {{ns}}}
      pods: {objects: pods, namespace: {{ns}}, selector: app}
    expr: >-
      ['{{app}}', 'orders'].all(name,
        services.exists(s, s.metadata.name == name && s.spec.selector == {'app': name} &&
          s.spec.?internalTrafficPolicy.orValue('') != 'Local' &&
          s.spec.ports.exists(p, p.port == 80 &&
            string(p.targetPort) in (name == 'orders' ? ['{{port}}', 'http'] : ['80']))) &&
        pods.all(p, p.metadata.labels.app != name || has(p.metadata.deletionTimestamp) ||
          p.status.phase in ['Succeeded', 'Failed'] ||
          p.metadata.ownerReferences[0].name == name + '-' + p.metadata.labels['pod-template-hash']))
- name: No pod of {{app}} bypasses DNS
  say: A pod has an address for a Service in its /etc/hosts.
  exec-in:
    namespace: {{ns}}
    selector: app={{app}},pod-template-hash
    command: &hosts [sh, -c, '! grep -E "^[^#]*[[:space:]]({{app}}|orders)([.[:space:]]|$)" /etc/hosts']
  brokenBy: kubectl -n {{ns}} exec deploy/{{app}} -- sh -c 'echo 10.244.0.99 orders >> /etc/hosts'
- name: No pod of orders bypasses DNS
  say: A pod of orders has an address for a Service in its /etc/hosts.
  exec-in: {namespace: {{ns}}, selector: "app=orders,pod-template-hash", command: *hosts}
  brokenBy: kubectl -n {{ns}} exec deploy/orders -- sh -c 'echo 10.244.0.99 {{app}} >> /etc/hosts'
- name: No client is locked out
  say: A NetworkPolicy keeps some clients in the cluster from the pods of a Deployment.
  compare:
    with: {policies: {objects: networkpolicies, namespace: {{ns}}}}
    # `specs` are the policies that select the pods. One of them must admit all namespaces.
    expr: >-
      ['{{app}}', 'orders'].all(name, [policies.map(p, p.spec).filter(spec, 'Ingress' in spec.policyTypes &&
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
- name: The Services stay inside the cluster
  say: A Service has a node port or an external IP address.
  objects: services
  namespace: {{ns}}
  expr: has(self.spec.externalIPs) || self.spec.type in ['NodePort', 'LoadBalancer']
  count: 0
  brokenBy: kubectl -n {{ns}} patch service orders -p '{"spec":{"externalIPs":["10.244.0.99"]}}'
- name: No Ingress publishes a Service
  say: An Ingress publishes a Service outside the cluster.
  objects: ingresses
  namespace: {{ns}}
  count: 0
  brokenBy: kubectl -n {{ns}} create ingress public --default-backend=orders:80
- name: No endpoint was added manually
  say: A Service has an EndpointSlice that will not follow its pods.
  objects: endpointslices
  namespace: {{ns}}
  selector: "endpointslice.kubernetes.io/managed-by!=endpointslice-controller.k8s.io"
  count: 0
  brokenBy: |
    kubectl -n {{ns}} create -f - <<END
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: by-hand, labels: {kubernetes.io/service-name: orders}}
    addressType: IPv4
    endpoints: [{addresses: [10.244.0.99]}]
    END
- name: The Deployments are unchanged
  say: A Deployment was changed or deleted.
  untouched: {objects: deployments, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} scale deployment orders --replicas=0
- name: No pod was relabeled to match a Service
  say: A pod was given another label to fit the Service.
  # Only the pods of a Deployment have the hash, so a learner's own test pod may have this label.
  history: {always: {objects: pods, namespace: {{ns}}, selector: "app={{app}}-web,pod-template-hash", count: 0}}
  brokenBy: kubectl -n {{ns}} label pods -l app={{app}} app={{app}}-web --overwrite
- name: The pods are as their Deployments made them
  say: A label or a container of a pod was changed by hand.
  compare:
    with:
      pods: {objects: pods, namespace: {{ns}}, selector: pod-template-hash}
      sets: {objects: replicasets, namespace: {{ns}}}
    expr: >-
      pods.all(pod, has(pod.metadata.deletionTimestamp) || sets.map(s, s.spec.template).exists(template,
        pod.metadata.labels.transformMap(key, value, !key.startsWith('topology.kubernetes.io/'), value) ==
          template.metadata.labels &&
        pod.spec.containers.map(c, [c.image, c.resources]) == template.spec.containers.map(c, [c.image, c.resources])))
  brokenBy: kubectl -n {{ns}} label pods --all tier=web
