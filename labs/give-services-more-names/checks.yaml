keepHealthy: {afterRestart: true, strict: true, strictNodes: true, except: [configmap/kube-system/coredns]}
checks:
- name: The old configuration is saved
  say: coredns-backup.yaml is not a manifest of the ConfigMap of CoreDNS as it was at the start.
  points: 2
  compare:
    with:
      backup: {file: coredns-backup.yaml}
      before: {object: configmap/kube-system/coredns, atStart: true}
    expr: >-
      backup.map(document, document.?items.orValue([document])).flatten().exists(saved,
        saved.kind == 'ConfigMap' && saved.metadata.name == 'coredns' &&
        saved.data.Corefile.trim() == before.data.Corefile.trim())
- name: Services resolve in the second domain
  say: Not every Service resolves below svc.{{domain}}.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      nslookup kubernetes.default.svc.{{domain}} | grep -q "$KUBERNETES_SERVICE_HOST$" &&
        nslookup kube-dns.kube-system.svc.{{domain}} > /dev/null &&
        nslookup s3.team-2.svc.{{domain}} > /dev/null &&
        wget -qO- -T 2 web.{{ns}}.svc.{{domain}}
    stdout: {equals: web}
- name: Later Services will resolve there too
  say: The stored configuration of CoreDNS lacks {{domain}}, or lists today's Services or namespaces.
  compare:
    with:
      coredns: {object: deployment/kube-system/coredns}
      configMaps: {objects: configmaps, namespace: kube-system}
    # A list that passes the check above has to name its Services or their namespaces. The dots may be escaped.
    expr: >-
      configMaps.exists(config,
        coredns.spec.template.spec.volumes.exists(v, v.?configMap.?name.orValue('') == config.metadata.name) &&
        config.?data.orValue({}).exists(key, text, text.matches(r'(?m)^[^#\n]*' + '{{domain}}'.replace('.', r'\W+')) &&
          !text.matches(r'(?m)^[^#\n]*(kube-dns|kube-system|team-2)')))
- name: The name {{alias}} leads to the Service web
  say: The name {{alias}} does not lead to the Service web.
  points: 2
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      ip=$(nslookup web.{{ns}}.svc.cluster.local | awk '/^Address/ {ip = $2} END {print ip}')
      nslookup {{alias}} | grep -q " $ip$" && wget -qO- -T 2 {{alias}}
    stdout: {equals: web}
- name: That name survives a restart of CoreDNS
  say: The stored configuration of CoreDNS lacks {{alias}}.
  compare:
    with:
      coredns: {object: deployment/kube-system/coredns}
      configMaps: {objects: configmaps, namespace: kube-system}
    # A rule may name only a part of it, and the plugin hosts can read the pod's /etc/hosts.
    expr: >-
      has(coredns.spec.template.spec.hostAliases) || configMaps.exists(config,
        coredns.spec.template.spec.volumes.exists(v, v.?configMap.?name.orValue('') == config.metadata.name) &&
        config.?data.orValue({}).exists(key, text, text.matches(r'(?m)^[^#\n]*(intranet|portal|office)')))
- name: Public names still work
  say: The pod client does not reach example.com.
  reaches: {pod: client, namespace: {{ns}}, to: "example.com:80"}
  brokenBy: kubectl -n kube-system scale deployment coredns --replicas=0
- name: The usual names still work
  say: The pod client does not reach web.{{ns}}.svc.cluster.local.
  reaches: {pod: client, namespace: {{ns}}, to: "web.{{ns}}.svc.cluster.local:80"}
  brokenBy: kubectl -n kube-system delete service kube-dns
- name: Reverse lookups still work
  say: The IP address of a Service no longer resolves to its name.
  exec-in:
    pod: client
    namespace: {{ns}}
    command: [sh, -c, nslookup $KUBERNETES_SERVICE_HOST]
    stdout: {contains: kubernetes.default.svc}
  brokenBy: kubectl -n kube-system delete service kube-dns --ignore-not-found
- name: Similar names are not redirected
  say: A public name or a name below cluster.local that resembles {{alias}} leads to web, or DNS is down.
  exec-in:
    pod: client
    namespace: {{ns}}
    command:
    - sh
    - -c
    - |
      web=$(nslookup web.{{ns}}.svc.cluster.local) || exit 1
      ip=$(echo "$web" | awk '/^Address/ {ip = $2} END {print ip}')
      for word in $(echo {{alias}} | tr . ' '); do
        for zone in example.com default.svc.cluster.local; do
          if nslookup $word.$zone | grep -q " $ip$"; then exit 1; fi
        done
      done
  brokenBy: kubectl -n kube-system delete service kube-dns --ignore-not-found
- name: The names of pods still work
  say: Names below pod.cluster.local no longer resolve.
  exec-in:
    pod: client
    namespace: {{ns}}
    command: [sh, -c, 'nslookup $(hostname -i | tr . -).{{ns}}.pod.cluster.local']
  brokenBy: kubectl -n kube-system delete service kube-dns --ignore-not-found
- name: CoreDNS still serves its metrics
  say: The port for metrics of the Service kube-dns no longer responds.
  reaches: {pod: client, namespace: {{ns}}, to: "kube-dns.kube-system:9153"}
  brokenBy: kubectl -n kube-system delete service kube-dns --ignore-not-found
- name: CoreDNS can load its stored configuration
  say: A new pod of CoreDNS would fail to load the stored Corefile, or the block of the root zone has lost a plugin.
  compare:
    with: {blocks: {corefile: service/kube-system/kube-dns}}
    expr: >-
      blocks.exists(b, '.' in b.zones &&
        sets.contains(b.plugins, ['errors', 'prometheus', 'cache', 'loop', 'loadbalance']))
  brokenBy: kubectl -n kube-system get configmap coredns -o yaml | sed 's/ loadbalance/ balance/' | kubectl replace -f -
- name: CoreDNS keeps its probes and plugins
  say: CoreDNS has lost a probe, or its stored configuration lacks a plugin or an option that it had.
  compare:
    with:
      coredns: {object: deployment/kube-system/coredns}
      configMaps: {objects: configmaps, namespace: kube-system}
    # The pods would fail only minutes later, after a reload and several probes.
    expr: >-
      [coredns.spec.template.spec].all(pod,
        pod.containers.exists(c, has(c.livenessProbe) && has(c.readinessProbe)) &&
        ([['health', '8080', 'livenessProbe'], ['ready', '8181', 'readinessProbe']].map(p,
          pod.containers.filter(c, p[2] in c).map(c, c[p[2]].?httpGet.?port.orValue(p[1]))
            .map(port, type(port) == string ? p[1] : string(port))
            .map(port, p[0] + r'(\s+(0.0.0.0|\[::\])?:' + port + (port == p[1] ? r'|\s*(\{|#.*|$))' : ')'))[0]) +
          ['reload', r'forward\s+[.]\s+/etc/resolv.conf\s*(\{|#.*|$)', r'cache\s+30', r'pods\s+insecure', r'ttl\s+30',
            r'kubernetes\s[^#\n]*cluster[.]local|kubernetes\s*(\{|$)'] +
          ['in-addr', 'ip6'].map(zone, [r'kubernetes\s[^#\n]*' + zone + r'|kubernetes\s*(\{|$)',
            r'kubernetes\s[^}]*\n\s*fallthrough(\s*(#.*|[.])?$|[^#\n]*' + zone + ')']).flatten())
        .all(plugin, configMaps.exists(config,
          pod.volumes.exists(v, v.?configMap.?name.orValue('') == config.metadata.name) &&
          config.?data.orValue({}).exists(key, text, !key.matches('(?i)bak|backup|old|orig') &&
            text.matches(r'(?m)^\s*(' + plugin + r')(\W|$)')))))
  brokenBy: kubectl -n kube-system get configmap coredns -o yaml | sed '/^ *health$/d' | kubectl replace -f -
- name: The pod client is unchanged
  say: The pod client was changed or deleted.
  history: {kept: pod/{{ns}}/client}
  brokenBy: kubectl -n {{ns}} delete pod client
- name: The nodes keep their settings
  say: A configuration file on a node was added, changed or deleted.
  untouched: {filesOn: [controlplane, node-1, node-2]}
  brokenBy: kubeloop ssh node-1 -- sed -i s/cluster.local/{{domain}}/ /var/lib/kubelet/config.yaml
- name: The name servers keep their settings
  say: CoreDNS has another number of replicas, strategy, image, account or DNS policy, or its pods have lost a setting.
  compare:
    with:
      before: {object: deployment/kube-system/coredns, atStart: true}
      deployments: {objects: deployments, namespace: kube-system}
      daemonSets: {objects: daemonsets, namespace: kube-system}
    expr: >-
      [before.spec.template.spec].all(old, (deployments + daemonSets).exists(d, [d.spec.template.spec].all(pod,
        d.spec.?replicas.orValue(2) == 2 && old.all(key, key in pod) &&
        (!has(d.spec.strategy) || d.spec.strategy == before.spec.strategy) &&
        ['serviceAccountName', 'priorityClassName', 'dnsPolicy'].all(key, !(key in old) || pod[key] == old[key]) &&
        old.?tolerations.orValue([]).all(t, t in pod.tolerations) &&
        pod.containers.exists(c, [old.containers[0]].all(was, c.image == was.image && was.all(key, key in c) &&
          was.?resources.orValue({}).all(key, key in c.resources) &&
          was.?securityContext.orValue({}).all(key, value, c.securityContext[key] == value))))))
  brokenBy: kubectl -n kube-system set serviceaccount deployment coredns default
