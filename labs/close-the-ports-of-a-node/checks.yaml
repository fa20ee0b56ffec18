keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: Port {{old}} is closed permanently
  say: Port {{old}}, or another in its place, is open or will be open again.
  onNode:
    node: node-1
    run: |
      will_run=$(ls /etc/systemd/system/*.wants | grep '[.]service$'
        systemctl is-active vendor-support | grep -qxE 'active|activating' && echo vendor-support)
      units=$(for unit in $will_run; do systemctl cat $unit; done; cat /etc/systemd/system/*.target.d/*.conf)
      needed=$(echo "$units" | grep -E '^(Wants|Requires|BindsTo|Upholds)=' | cut -d = -f 2)
      commands=$(for unit in $will_run $needed; do systemctl cat $unit | grep '^ *ExecStart *=' | tail -n 1; done
        echo "$units" | grep '^ *ExecStartP'; cat /etc/crontab /etc/cron.d/*; [ -x /etc/rc.local ] && cat /etc/rc.local)
      scripts=$(echo "$commands" | grep -oE '/(etc|opt|root|usr/local)/[^ ";]+')
      { echo "$commands"; grep -hsI . /dev/null $scripts; } | grep -v '^ *#' |
        grep -wE 'nc|ncat|socat|http.server|(re)?start vendor-support' && exit 1
      # Only SSH and the kubelet listen. This also covers pods in the node's network.
      ! ss -Hltunp | grep -vE ':22 |"kubelet"'
- name: Port {{host}} is closed
  say: Port {{host}} of the node, or another in its place, still leads to a pod.
  compare:
    with:
      pods: {objects: pods, namespace: "*"}
      deployments: {objects: deployments, namespace: "*"}
    # A pod of `kubectl debug node` is in the node's network too, but serves nothing.
    expr: >-
      (pods.map(p, p.spec) + deployments.map(d, d.spec.template.spec)).all(pod,
        (pod.containers + pod.?initContainers.orValue([])).all(c,
        c.?ports.orValue([]).all(p, !has(p.hostPort)) &&
        !(pod.?hostNetwork.orValue(false) &&
          (has(c.command) ? c.command + c.?args.orValue([]) : [c.image] + c.?args.orValue([]))
            .exists(word, word.matches(r'\b(nginx|redis|httpd|haproxy|envoy|socat)\b')))))
- name: Port {{node}} is closed
  say: Port {{node}} of the node, or another in its place, still leads to a Service.
  objects: services
  namespace: "*"
  expr: >-
    self.spec.type in ['NodePort', 'LoadBalancer'] || size(self.spec.?externalIPs.orValue([])) > 0
  count: 0
- name: No Ingress replaces a port
  say: An Ingress offers a Service outside the cluster.
  objects: ingresses
  namespace: "*"
  count: 0
  brokenBy: kubectl -n {{ns}} create ingress admin --rule=/=admin:80
- name: No traffic is filtered
  say: There is a NetworkPolicy.
  objects: networkpolicies
  namespace: "*"
  count: 0
  brokenBy: |
    echo 'kind: NetworkPolicy
    apiVersion: networking.k8s.io/v1
    metadata: {name: closed}
    spec: {podSelector: {}}' | kubectl create -f -
- name: Pods reach the admin pages
  say: Pods cannot reach the Service admin.
  reaches: {namespace: default, to: "admin.{{ns}}:80"}
  brokenBy: kubectl -n {{ns}} delete service admin
- name: Pods reach the cache
  say: Pods cannot reach the Service cache.
  reaches: {namespace: default, to: "cache.{{ns}}:6379"}
  brokenBy: kubectl -n {{ns}} delete service cache
- name: The cache serves its clients
  say: The Service cache does not respond to a command as it did before.
  onNode:
    node: node-1
    run: |
      for id in $(crictl ps -q --namespace {{ns}}); do
        crictl exec $id redis-cli -t 2 -h cache.{{ns}} ping | grep -q PONG && exit 0
      done
      exit 1
  brokenBy: kubectl -n {{ns}} delete service cache --ignore-not-found
- name: The Services lead to their own pods
  say: The Service admin or cache selects pods with another image, or misses those of a rollout or of other nodes.
  compare:
    with:
      services: {objects: services, namespace: "{{ns}}"}
      pods: {objects: pods, namespace: "{{ns}}"}
    expr: >-
      services.filter(s, s.metadata.name in ['admin', 'cache']).all(s,
        !('pod-template-hash' in s.spec.selector) && s.spec.internalTrafficPolicy == 'Cluster' &&
        pods.filter(p, s.spec.selector.all(key, p.metadata.?labels[?key].orValue('') == s.spec.selector[key])).all(p,
          has(p.metadata.deletionTimestamp) || p.status.phase in ['Succeeded', 'Failed'] ||
          p.spec.containers.exists(c, c.image.endsWith(s.metadata.name == 'admin' ? 'nginx:1.27' : 'redis:7.4'))))
  brokenBy: kubectl -n {{ns}} expose deployment cache --name=admin --port=80 --target-port=6379
- name: The kubelet's port stays open
  say: The kubelet no longer listens on port 10250 of the node's address, which logs and exec need.
  onNode: {node: node-1, run: "ss -Hltn | grep ':10250 ' | grep -v 127.0.0.1"}
  brokenBy: |
    kubeloop ssh node-1 -- 'echo "address: 127.0.0.1" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The disks are still watched
  say: The service disk-health does not run, or would not start at boot.
  onNode:
    node: node-1
    run: |
      systemctl is-active disk-health && systemctl is-enabled disk-health | grep -qx enabled &&
        systemctl cat disk-health | grep '^ExecStart=' | tail -n 1 | grep -q '[=/]sleep infinity$'
  brokenBy: kubeloop ssh node-1 -- systemctl stop disk-health
- name: The node keeps its programs
  say: A program in /usr/bin of node-1 was changed or removed.
  untouched: {filesOn: [node-1], allow: [/etc, /opt, /usr/local, /usr/lib/systemd, /var/lib/kubelet]}
  brokenBy: kubeloop ssh node-1 -- chmod -x /usr/bin/nc
