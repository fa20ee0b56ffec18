keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The host is known
  say: host.txt does not name the host that gets the data.
  answer: {file: host.txt, matches: "^(http://)?{{host}}(:80)?/?$"}
- name: The client is known
  say: client.txt does not hold the address from which the program came.
  answer: {file: client.txt, equals: "198.51.100.{{client}}"}
- name: The evidence is kept
  say: The pod with the planted program does not have the label quarantine=true, or its files have changed.
  exec-in:
    namespace: "{{ns}}"
    selector: quarantine=true
    command:
    - sh
    - -c
    - sha256sum -c /var/.data.sha256 &&
      { ls -d /*; find /data /etc /bin /usr /tmp /root /home /var /dev/shm; } | grep -vE '^/var/(run/|[.]data)' |
      sort | xargs stat -c '%a %u %s %n' | cmp - /var/.data.modes
- name: Only that pod is in quarantine
  say: No pod or several pods have the label quarantine=true, or the pod still belongs to its ReplicaSet.
  objects: pods
  namespace: "{{ns}}"
  selector: quarantine=true
  expr: size(objects) == 1 && size(objects[0].metadata.?ownerReferences.orValue([])) == 0
- name: It can send nothing
  say: No policy keeps the quarantined pod from the internet.
  reaches: {namespace: "{{ns}}", selector: quarantine=true, to: "203.0.113.5:80", blocked: true, reason: NetworkPolicy}
- name: It cannot use HTTPS either
  say: No policy keeps the quarantined pod from port 443 on the internet.
  reaches: {namespace: "{{ns}}", selector: quarantine=true, to: "203.0.113.5:443", blocked: true, reason: NetworkPolicy}
- name: It reaches no other pod
  say: No policy keeps the quarantined pod from the other pods.
  reaches: {namespace: "{{ns}}", selector: quarantine=true, to: "10.96.0.25:8080", blocked: true, reason: NetworkPolicy}
- name: It cannot use DNS
  say: No policy keeps the quarantined pod from DNS, through which it could send data.
  reaches: {namespace: "{{ns}}", selector: quarantine=true, to: "example.com:80", blocked: true, reason: DNS}
- name: Nothing reaches it
  say: No policy keeps other pods from the quarantined one.
  reaches: {namespace: "{{ns}}", selector: app=mailer, to: "quarantined:8080", blocked: true, reason: NetworkPolicy}
- name: Other namespaces do not reach it
  say: No policy keeps the pods of other namespaces from the quarantined one.
  reaches: {namespace: default, to: "quarantined.{{ns}}:8080", blocked: true, reason: NetworkPolicy}
- name: The isolation has no exception, and covers only that pod
  say: A policy still allows the quarantined pod some connection, or limits another pod.
  points: 2
  compare:
    with:
      pods: {objects: pods, namespace: "*"}
      quarantined: {objects: pods, namespace: "{{ns}}", selector: quarantine=true}
      policies: {objects: networkpolicies, namespace: "*"}
    # `specs` are the policies that select a pod for one direction.
    expr: >-
      size(quarantined) > 0 &&
      pods.all(pod, [pod.metadata.?labels.orValue({})].all(labels, ['Ingress', 'Egress'].all(way,
        [policies.filter(p, p.metadata.namespace == pod.metadata.namespace).map(p, p.spec).filter(spec,
          way in spec.policyTypes &&
          spec.podSelector.?matchLabels.orValue({}).all(key, value, key in labels && labels[key] == value) &&
          spec.podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) ==
            (e.key in labels && (!has(e.values) || labels[e.key] in e.values))))
        ].all(specs, [specs.map(spec, spec[?way.lowerAscii()].orValue([])).flatten()].all(rules,
          labels.?quarantine.orValue('') == 'true' ? size(specs) > 0 && size(rules) == 0 :
            size(specs) == 0 || rules.exists(rule, size(rule) == 0) ||
            sets.contains(
              dyn(rules).filter(rule, !has(rule.ports)).map(rule, rule.?from.or(rule.?to).value()).flatten(),
              [dyn({'namespaceSelector': {}}), dyn({'ipBlock': {'cidr': '0.0.0.0/0'}})]))))))
- name: A fresh pod has taken its place
  say: The Deployment of the quarantined pod has no fresh pod with all its labels.
  compare:
    with:
      pods: {objects: pods, namespace: "{{ns}}", selector: "app={{victim}},tier=web"}
      before: {objects: pods, namespace: "{{ns}}", selector: "app={{victim}}", atStart: true}
    expr: >-
      pods.exists(pod, pod.metadata.name != before[0].metadata.name && has(pod.metadata.ownerReferences) &&
        pod.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True'))
- name: The other pods stay connected
  say: A pod that is not in quarantine cannot reach the Service mailer.
  reaches: {namespace: "{{ns}}", selector: "tier=web,quarantine!=true", to: "mailer:8080"}
  brokenBy: kubectl -n {{ns}} delete service mailer
- name: The other pods reach more than the mailer
  say: A pod that is not in quarantine cannot reach the Service reports.
  reaches: {namespace: "{{ns}}", selector: "tier=web,quarantine!=true", to: "reports:8080"}
  brokenBy: kubectl -n {{ns}} delete service reports
- name: Other namespaces still reach the other pods
  say: A pod in the namespace default cannot reach the Service mailer.
  reaches: {namespace: default, to: "mailer.{{ns}}:8080"}
  brokenBy: kubectl -n {{ns}} delete service mailer --ignore-not-found
- name: The other pods still reach the internet
  say: A pod that is not in quarantine cannot reach the internet.
  reaches: {namespace: "{{ns}}", selector: "tier=web,quarantine!=true", to: "example.com:8443"}
  brokenBy: |
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: none}
    spec: {podSelector: {}, policyTypes: [Egress]}
    END
- name: No pod was deleted
  say: A pod was deleted, or changed in more than its labels.
  untouched: {objects: pods, namespace: "*", allow: [metadata.labels, spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} delete pod -l quarantine=true
- name: The clean pods keep their labels
  say: A pod without the planted program has lost a label, or has another value for one.
  compare:
    with:
      pods: {objects: pods, namespace: "{{ns}}"}
      before: {objects: pods, namespace: "{{ns}}", selector: "app!={{victim}}", atStart: true}
    expr: >-
      before.all(old, pods.exists(pod, pod.metadata.name == old.metadata.name &&
        old.metadata.labels.all(key, value, pod.metadata.labels[?key] == optional.of(value))))
  brokenBy: kubectl -n {{ns}} label pod -l app=mailer tier-
- name: No fresh pod was deleted
  say: A pod that a Deployment had made was deleted.
  history:
    always:
      objects: pods
      namespace: "{{ns}}"
      selector: pod-template-hash,tier=web
      matches: {metadata: {deletionTimestamp: {$exists: true}}}
      count: 0
  brokenBy: kubectl -n {{ns}} delete pod -l 'app={{victim}},!quarantine'
- name: No pod was restarted
  say: The container of a pod was restarted.
  objects: pods
  namespace: "{{ns}}"
  expr: >-
    has(self.metadata.generateName) &&
    self.status.?containerStatuses.orValue([]).exists(c, c.name == 'app' && c.restartCount > 0)
  count: 0
  brokenBy: |
    node=$(kubectl -n {{ns}} get pods -l app=mailer -o jsonpath='{.items[0].spec.nodeName}')
    kubeloop ssh "$node" -- 'crictl stop $(crictl ps -q --name app)'
- name: The Deployments are unchanged
  say: A Deployment was changed or deleted.
  untouched: {objects: deployments, namespace: "{{ns}}", always: true}
  brokenBy: kubectl -n {{ns}} scale deployment {{victim}} --replicas=2
- name: No Deployment was restarted
  say: A Deployment was restarted, which replaces its pod.
  objects: deployments
  namespace: "{{ns}}"
  matches: {metadata: {name: {$in: [exports, invoices, thumbnails, mailer, reports]}}}
  expr: self.spec.template.metadata.?annotations[?'kubectl.kubernetes.io/restartedAt'].hasValue()
  count: 0
  brokenBy: kubectl -n {{ns}} rollout restart deployment {{victim}}
- name: The Services are unchanged
  say: A Service was changed or deleted.
  untouched: {objects: services, namespace: "{{ns}}", always: true}
  brokenBy: kubectl -n {{ns}} delete service quarantined
- name: The ConfigMap is unchanged
  say: The ConfigMap server, whose files the pods mount, was changed or deleted.
  untouched: {object: "configmap/{{ns}}/server", always: true}
  brokenBy: kubectl -n {{ns}} patch configmap server -p '{"data":{"server.sh":"sleep infinity"}}'
