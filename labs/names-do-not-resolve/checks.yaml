keepHealthy: {afterRestart: true, strict: true, strictNodes: true, except: [configmap/kube-system/coredns]}
checks:
- name: Two name servers run
  say: Fewer than two pods of CoreDNS are ready.
  points: 2
  objects: pods
  namespace: kube-system
  expr: >-
    objects.filter(p, p.?status.?containerStatuses.orValue([]).exists(c,
      c.image.contains('coredns') && c.ready && has(c.state.running))).size() >= 2
- name: Names of Services resolve
  say: The pod client does not reach the Service web by its name.
  points: 2
  reaches: {pod: client, namespace: {{ns}}, to: "web:80"}
- name: Public names resolve
  say: The pod client does not reach example.com.
  reaches: {pod: client, namespace: {{ns}}, to: "example.com:80"}
- name: Other pods resolve other names
  say: A new pod in another namespace would not reach example.org.
  reaches: {namespace: kube-public, to: "example.org:80"}
- name: Other pods resolve other Services
  say: A new pod in another namespace would not reach the Service kubernetes by its name.
  reaches: {namespace: default, to: "kubernetes:443"}
- name: The Services of other namespaces resolve
  say: The pod client cannot resolve the name of a Service in kube-system.
  exec-in: {pod: client, namespace: {{ns}}, command: [nslookup, kube-dns.kube-system.svc.cluster.local]}
- name: Services with the same name are told apart
  say: The pod client does not reach the Service web of the namespace staging by its name.
  reaches: {pod: client, namespace: {{ns}}, to: "web.staging:8080"}
- name: Future name servers get requests too
  say: The Service kube-dns would not select two working pods of CoreDNS after they are replaced.
  compare:
    with:
      service: {object: service/kube-system/kube-dns}
      deployments: {objects: deployments, namespace: kube-system}
      daemonSets: {objects: daemonsets, namespace: kube-system}
      configMaps: {objects: configmaps, namespace: kube-system}
    # The probes for /health and /ready need the plugins with these names, on the same ports.
    expr: >-
      size(service.spec.selector) > 0 && (deployments + daemonSets).filter(d,
        (service.spec.?internalTrafficPolicy.orValue('') != 'Local' || d in daemonSets) &&
        d.status.?replicas.orValue(0) == d.status.?updatedReplicas.orValue(0) &&
        service.spec.selector.all(key, value, d.spec.template.metadata.labels[?key].orValue('') == value) &&
        d.spec.template.spec.?volumes.orValue([]).all(v, !has(v.configMap) || configMaps.exists(config,
          config.metadata.name == v.configMap.name &&
          (!config.?data.?Corefile.hasValue() || d.spec.template.spec.containers.all(c, ['health', 'ready'].all(plugin,
            ['livenessProbe', 'readinessProbe', 'startupProbe'].all(probe,
              c[?probe].?httpGet.?path.orValue('') != '/' + plugin ||
              (c.?ports.orValue([]).filter(p, p.?name.orValue('') == c[probe].httpGet.port).map(p, p.containerPort) +
                [c[probe].httpGet.port]).map(port, string(port)).exists(port,
                config.data.Corefile.matches(r'(?m)^\s*' + plugin + r'(\s+(0.0.0.0|\[::\])?:' + port + r'\b' +
                  (port == (plugin == 'health' ? '8080' : '8181') ? r'|\s*(\{|#|$))' : ')'))))))))))
        .map(d, d.status.?updatedReplicas.or(d.status.?updatedNumberScheduled).orValue(0)).sum() >= 2
- name: Future name servers can load their configuration
  say: >-
    The Service kube-dns selects no Deployment of CoreDNS, or the stored Corefile has a syntax error, or does not serve
    the cluster's names and all others on port 53.
  compare:
    with: {blocks: {corefile: service/kube-system/kube-dns}}
    expr: >-
      blocks.exists(b, b.port == 53 && '.' in b.zones && b.forwards) &&
      blocks.exists(b, b.port == 53 && b.kubernetes.exists(zone, zone in ['.', 'cluster.local.']))
- name: The pod client was kept
  say: The pod client was deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
- name: The Service of the name servers keeps its settings
  say: The Service kube-dns is gone, has a port removed or redirected, or also leads to pods that are not ready.
  compare:
    with:
      now: {object: service/kube-system/kube-dns}
      before: {object: service/kube-system/kube-dns, atStart: true}
    expr: >-
      !now.spec.?publishNotReadyAddresses.orValue(false) &&
      before.spec.ports.all(old, now.spec.ports.exists(p,
        p.port == old.port && p.protocol == old.protocol && p.targetPort in [old.targetPort, old.port, old.name]))
  brokenBy: |
    kubectl -n kube-system patch service kube-dns --type=json -p '[{"op": "remove", "path": "/spec/ports/1"}]'
- name: The files of the nodes are unchanged
  say: A file on a node was changed.
  untouched: {filesOn: [controlplane, node-1, node-2]}
  brokenBy: kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--cluster-dns=8.8.8.8 > /etc/default/kubelet'
- name: CoreDNS keeps its plugins
  say: The stored Corefile lacks a plugin, a zone or an option that it had, or leaves out some Services.
  compare:
    with:
      deployments: {objects: deployments, namespace: kube-system}
      daemonSets: {objects: daemonsets, namespace: kube-system}
      configMaps: {objects: configmaps, namespace: kube-system}
    expr: >-
      (deployments + daemonSets).exists(d, [configMaps.filter(config,
          d.spec.template.spec.?volumes.orValue([]).exists(v, v.?configMap.?name.orValue('') == config.metadata.name))
        .map(config, config.?data.orValue({}).filter(key, !key.matches('(?i)bak|backup|old|orig'))
          .map(key, config.data[key])).flatten().join('\n')].all(text,
        !text.matches(r'(?m)^\s*(namespaces|namespace_labels|labels|noendpoints)\b') &&
        (['errors', 'health', 'ready', r'prometheus\s+(0.0.0.0|\[::\])?:9153', 'loop', 'reload', 'loadbalance',
          r'cache\s+30\b', r'ttl\s+30\b', r'pods\s+insecure'] + ['in-addr', 'ip6'].map(zone,
            [r'kubernetes(\s[^#\n]*' + zone + r'|\s*\{)', r'fallthrough(\s*(#.*|[.])?$|[^#\n]*' + zone + ')'])
          .flatten()).all(line, text.matches(r'(?m)^\s*' + line))))
  brokenBy: kubectl -n kube-system get configmap coredns -o yaml | sed '/^ *loop$/d' | kubectl replace -f -
- name: The name servers keep their settings
  say: CoreDNS has another image, probe, request, limit, account or DNS policy, or its pods have lost a setting.
  compare:
    with:
      before: {object: deployment/kube-system/coredns, atStart: true}
      deployments: {objects: deployments, namespace: kube-system}
      daemonSets: {objects: daemonsets, namespace: kube-system}
    expr: >-
      [before.spec.template.spec].all(old, (deployments + daemonSets).exists(d, [d.spec.template.spec].all(pod,
        old.all(key, key in pod) &&
        ['serviceAccountName', 'priorityClassName', 'dnsPolicy'].all(key, !(key in old) || pod[key] == old[key]) &&
        old.?tolerations.orValue([]).all(t, t in pod.tolerations) &&
        pod.containers.exists(c, [old.containers[0]].all(was, was.all(key, key in c) &&
          ['image', 'livenessProbe', 'readinessProbe', 'resources'].all(key, c[?key] == was[?key]) &&
          was.?securityContext.orValue({}).all(key, value, c.securityContext[key] == value))))))
  brokenBy: kubectl -n kube-system set serviceaccount deployment coredns default
