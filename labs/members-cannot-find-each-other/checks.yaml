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
  say: Another pod has the label of the members, or a member has other labels or another image.
  compare:
    with:
      pods: {objects: pods, namespace: {{ns}}}
      before: {objects: pods, namespace: {{ns}}, atStart: true}
    # Only the keys of the other labels count, because a restart changes the revision's hash.
    expr: >-
      pods.all(pod, has(pod.metadata.deletionTimestamp) || (before.exists(old, old.metadata.name == pod.metadata.name)
        ? pod.spec.containers[0].image == before[0].spec.containers[0].image && pod.metadata.labels.app == '{{app}}' &&
          pod.metadata.labels.all(key, key in before[0].metadata.labels || key.startsWith('topology.kubernetes.io/'))
        : pod.metadata.?labels.?app.orValue('') != '{{app}}'))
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
