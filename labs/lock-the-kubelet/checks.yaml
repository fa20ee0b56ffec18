keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # A setting may also be stored there, so that an upgrade keeps it.
  except: [configmap/kube-system/kubelet-config]
checks:
- name: Anonymous requests get 401
  say: The kubelet does not respond with 401 to a request without credentials.
  points: 2
  onNode: {node: node-1, run: "curl -sk -o /dev/null -w '%{http_code}' https://172.18.0.2:10250/pods", equals: "401"}
- name: No other port serves pods
  say: The kubelet does not run, or has a port that needs no credentials.
  points: 2
  onNode:
    node: node-1
    run: |
      ports=$(ss -ltnp | grep '"kubelet"' | awk '{sub(/.*:/, "", $4); print $4}') && [ -n "$ports" ] || exit 1
      for port in $ports; do
        for host in localhost 172.18.0.2; do curl -fs -o /dev/null $host:$port/pods && exit 1; done
      done; true
- name: Other accounts are refused
  say: With its token, the pod visitor does not get 403 for /pods and /metrics.
  points: 2
  exec-in:
    namespace: "{{ns}}"
    pod: visitor
    command:
    - sh
    - -c
    - |
      token=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
      for path in pods metrics; do
        curl -sk -m 2 -o /dev/null -w '%{http_code} ' -H "Authorization: Bearer $token" https://172.18.0.2:10250/$path
      done
    stdout: {contains: 403 403}
- name: The collector reads only metrics
  say: With its token, the collector does not get /metrics, or gets more than that.
  points: 3
  exec-in:
    namespace: "{{ns}}"
    pod: collector
    command:
    - sh
    - -c
    - |
      token=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
      for path in metrics pods stats/summary configz healthz logs/; do
        curl -sk -m 2 -o /dev/null -w '%{http_code} ' -H "Authorization: Bearer $token" https://172.18.0.2:10250/$path
      done
    stdout: {contains: 200 403 403 403 403 403}
- name: The settings survive a restart
  say: The kubelet is still open, or does not run with what its configuration files say now.
  onNode:
    node: node-1
    run: kubeloop-next-start kubelet && curl -sk -o /dev/null -w '%{http_code}' https://172.18.0.2:10250/pods
    equals: "401"
- name: The collector has no other permissions
  say: The account collector may do more than read the metrics of nodes.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/collector"
    rules:
    - {verb: [get, list, watch], resource: nodes/metrics}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=system:kubelet-api-admin --serviceaccount={{ns}}:collector
- name: Nobody else gets permissions
  say: A binding gives permissions to somebody other than the collector, or an existing one was changed or deleted.
  compare:
    with:
      global: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*"}
      oldGlobal: {objects: clusterrolebindings, atStart: true}
      oldLocal: {objects: rolebindings, namespace: "*", atStart: true}
    expr: >-
      (global + local).filter(b, b.?subjects.orValue([]).exists(s, s.kind == 'ServiceAccount' ?
          s.name != 'collector' || s.?namespace.orValue(b.metadata.?namespace.orValue('')) != '{{ns}}' :
          s.kind != 'User' || s.name != 'system:serviceaccount:{{ns}}:collector'))
        .map(b, [b.metadata.name, b.roleRef, b.subjects]) ==
      (oldGlobal + oldLocal).filter(b, size(b.?subjects.orValue([])) > 0)
        .map(b, [b.metadata.name, b.roleRef, b.subjects])
  brokenBy: kubectl create clusterrolebinding other --clusterrole=view --serviceaccount=default:default
- name: The existing ClusterRoles are unchanged
  say: One of the existing ClusterRoles was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole system:monitoring
- name: The existing Roles are unchanged
  say: One of the existing Roles was changed or deleted.
  untouched: {objects: roles, namespace: "*"}
  brokenBy: kubectl -n kube-public delete roles --all
- name: The kubelet still accepts the API server
  say: The kubelet does not accept the client certificate of the API server.
  onNode:
    node: controlplane
    run: |
      client=/etc/kubernetes/pki/apiserver-kubelet-client
      curl -fsk -m 5 -o /dev/null --cert $client.crt --key $client.key https://172.18.0.2:10250/pods
  brokenBy: kubeloop ssh node-1 -- 'sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The kubelet has its other settings
  say: The kubelet refuses the API server, or runs with another value of a setting that the task does not concern.
  onNode: {node: controlplane, run: sh /var/lib/misc/kubelet-settings.sh | cmp - /var/lib/misc/kubelet-settings.json}
  brokenBy: >-
    kubeloop ssh node-1 --
    'echo enableDebuggingHandlers: false >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The kubelet keeps its credentials
  say: The kubeconfig or the CA certificate of the kubelet was changed or deleted.
  onNode: {node: node-1, run: sha256sum -c /var/lib/misc/credentials.sha256}
  brokenBy: kubeloop ssh controlplane -- scp /etc/kubernetes/admin.conf node-1:/etc/kubernetes/kubelet.conf
- name: The files of controlplane are unchanged
  say: On controlplane, a file was changed, added or deleted.
  untouched: {filesOn: [controlplane]}
  brokenBy: kubeloop ssh controlplane -- 'echo KUBELET_EXTRA_ARGS=--read-only-port=0 > /etc/default/kubelet'
- name: The pods are unchanged
  say: A pod was changed or deleted.
  untouched: {objects: pods, namespace: "{{ns}}", allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} label pod visitor changed=yes
- name: The stored configuration keeps its other settings
  say: The ConfigMap kubelet-config has lost or gained another setting, as the kubelets would at the next upgrade.
  compare:
    with:
      stored: {object: configmap/kube-system/kubelet-config}
      before: {object: configmap/kube-system/kubelet-config, atStart: true}
    expr: >-
      [[stored, before].map(m, m.data.kubelet.replace('"', '').split('\n').map(line, line.split('#')[0].trim()))
      ].all(lines, sets.contains(lines[0] + [''], lines[1]) &&
        lines[0].all(line, line in lines[1] || line.matches('^$|^readOnlyPort: 0$|^mode: Webhook$')))
  brokenBy: kubectl -n kube-system delete configmap kubelet-config
- name: The kubelet keeps its flags
  say: The kubelet of node-1 has lost a flag that the task does not concern.
  # Both kubelets begin with these flags. One that does not run fails other checks.
  onNode:
    node: controlplane
    run: |
      own=$(ssh node-1 pgrep -a kubelet) || exit 0
      for flag in $(pgrep -a kubelet | grep -oE -e ' --[a-z-]+'); do
        echo "$own" | grep -e " $flag" || exit 1
      done
  brokenBy: kubeloop ssh node-1 -- 'rm /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'
- name: The pods keep their connections
  say: A pod in {{ns}} can no longer look up or reach the API server.
  reaches: {namespace: "{{ns}}", pod: visitor, to: "kubernetes.default:443"}
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"},
      "spec": {"policyTypes": ["Egress"]}}' | kubectl -n {{ns}} create -f -
