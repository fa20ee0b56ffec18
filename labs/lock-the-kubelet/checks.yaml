keepHealthy: {afterRestart: true}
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
  say: With its configuration files as they are now, the kubelet would be open, or would lack the client CA.
  onNode:
    node: node-1
    run: |
      flag() { pgrep -a kubelet | sed -nE "s/.*--$1[= ]([^ ]*).*/\1/p"; }
      config=$(flag config)
      folder=$(flag config-dir)
      setting() {
        { for file in ${config:-/var/lib/kubelet/config.yaml} ${folder:+$(find $folder -name '*.conf' | sort)}; do
          yq $1 $file | grep -vx null
        done; flag $2; } | tail -n 1 | tr -d '"'
      }
      [ "$(setting .authentication.anonymous.enabled anonymous-auth)" != true ] &&
        [ "$(setting .authorization.mode authorization-mode)" != AlwaysAllow ] &&
        ! setting .readOnlyPort read-only-port | grep '^[1-9]' &&
        grep -qF "$(sed -n 2p /etc/kubernetes/pki/ca.crt)" "$(setting .authentication.x509.clientCAFile client-ca-file)"
- name: The collector has no other permissions
  say: The account collector may do more than read the metrics of nodes.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/collector"
    rules:
    - {verb: [get, list, watch], resource: nodes/metrics}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=system:kubelet-api-admin --serviceaccount={{ns}}:collector
- name: No other ServiceAccount gets permissions
  say: A binding gives permissions to a ServiceAccount other than the collector's.
  compare:
    with:
      global: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*", selector: "!kubernetes.io/bootstrapping"}
      before: {objects: clusterrolebindings, atStart: true}
    expr: >-
      (global + local).all(b, before.exists(old, old.roleRef == b.roleRef && old.?subjects == b.?subjects) ||
        b.?subjects.orValue([])
          .map(s, s.kind != 'ServiceAccount' ? s.name :
            'system:serviceaccount:' + (has(s.namespace) ? s.namespace : b.metadata.namespace) + ':' + s.name)
          .all(name, !name.matches('^system:(serviceaccount|authenticated)') ||
            name == 'system:serviceaccount:{{ns}}:collector'))
  brokenBy: kubectl create clusterrolebinding other --clusterrole=view --serviceaccount=default:default
- name: The kubelet still accepts the API server
  say: The kubelet does not accept the client certificate of the API server.
  onNode:
    node: controlplane
    run: |
      client=/etc/kubernetes/pki/apiserver-kubelet-client
      curl -fsk -m 2 -o /dev/null --cert $client.crt --key $client.key https://172.18.0.2:10250/pods
  brokenBy: kubeloop ssh node-1 -- 'sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The kubelet still serves logs and exec
  say: The kubelet has turned off the handlers that kubectl logs and kubectl exec need, or refuses the API server.
  onNode:
    node: controlplane
    run: |
      client=/etc/kubernetes/pki/apiserver-kubelet-client
      curl -fsk -m 2 --cert $client.crt --key $client.key https://172.18.0.2:10250/configz |
        jq .kubeletconfig.enableDebuggingHandlers
    equals: "true"
  brokenBy: >-
    kubeloop ssh node-1 --
    'echo enableDebuggingHandlers: false >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The pods are unchanged
  say: A pod was changed or deleted.
  untouched: {objects: pods, namespace: "{{ns}}", allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} label pod visitor changed=yes
