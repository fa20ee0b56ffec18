keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The CRDs are installed
  say: The API server does not serve the operator's kind as the vendor defines it.
  object: crd/caches.store.example.com
  condition: Established
  matches:
    spec:
      versions:
      - name: v1alpha2
        subresources: null
        schema:
          openAPIV3Schema:
            required: [spec]
            properties:
              spec:
                required: [cluster]
                default: null
                x-kubernetes-preserve-unknown-fields: null
                properties:
                  cluster:
                    required: [members]
                    default: null
                    properties: {members: {type: integer, minimum: 1, maximum: 5, default: null}}
              status: {default: null, properties: {phase: {type: string, default: null}}}
  expr: >-
    self.spec.names == {'kind': 'Cache', 'listKind': 'CacheList', 'plural': 'caches', 'singular': 'cache'} &&
    self.spec.versions[0].additionalPrinterColumns.map(c, c.jsonPath) == ['.spec.cluster.members', '.status.phase'] &&
    size(self.spec.versions) == 1 && size(self.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties) == 1
- name: The operator serves {{ns}}
  say: No operator in the namespace operators says that it serves {{ns}}.
  onNode:
    node: node-1
    # The learner may change the operator's names and labels, and run other pods beside it.
    run: |
      for id in $(crictl ps -q --namespace operators); do crictl logs $id; done | grep 'serving the namespace {{ns}}$'
- name: The operator is installed
  say: No Deployment in the namespace operators runs with the vendor's ServiceAccount and no privileges.
  objects: deployments
  namespace: operators
  rolledOut: true
  matches: {spec: {template: {spec: {serviceAccountName: cache-operator}}}, status: {readyReplicas: {$gte: 1}}}
  expr: >-
    [self.spec.template.spec].all(pod, !self.spec.?paused.orValue(false) &&
      '%s'.format([pod.containers]).contains('WATCH_NAMESPACE') &&
      !pod.exists(key, key in ['hostPID', 'hostIPC', 'hostNetwork']) &&
      !pod.?volumes.orValue([]).exists(v, has(v.hostPath)) && !'%s'.format([pod]).matches('Unconfined|spc_t') &&
      !(pod.containers + pod.?initContainers.orValue([])).exists(c, c.?securityContext.?privileged.orValue(false) ||
        c.?securityContext.?capabilities.?add.orValue([]).exists(name, name != 'NET_BIND_SERVICE')))
  count: {$gte: 1}
- name: The operator runs the vendor's script
  say: The operator's pod does not run the vendor's script, or the script was edited.
  onNode:
    node: node-1
    # The digest of the command in files/cache-operator/operator.yaml, without whitespace.
    run: |
      for id in $(crictl ps -q --namespace operators); do
        crictl exec $id sh -c 'tr -d " \n\0" < /proc/1/cmdline | sha256sum'
      done | grep 8fc56ec6f6d760a3acc7b53bbbba260e83deafd5c86abb3d4de7c1416301d2a3
- name: The operator reaches the API server
  say: The operator's pod cannot list the caches in {{ns}}.
  onNode:
    node: node-1
    run: |
      for id in $(crictl ps -q --namespace operators); do
        crictl exec $id grep -aq 'serving the namespace' /proc/1/cmdline &&
          crictl exec $id kubectl -n {{ns}} get caches --request-timeout=3s && exit 0
      done
      exit 1
- name: The operator still works after a restart
  say: The operator's next pod would have no credentials, or would not find its namespace in its ConfigMap.
  compare:
    with:
      account: {object: serviceaccount/operators/cache-operator}
      deployments: {objects: deployments, namespace: operators}
      maps: {objects: configmaps, namespace: operators}
    expr: >-
      deployments.map(d, d.spec.template.spec).exists(pod, pod.?serviceAccountName.orValue('') == 'cache-operator' &&
        '%s'.format([pod.containers]).contains('WATCH_NAMESPACE') &&
        pod.containers.all(c, c.?env.orValue([]).all(e,
          e.name != 'WATCH_NAMESPACE' || e.?valueFrom.?configMapKeyRef.optMap(ref,
            maps.exists(m, m.metadata.name == ref.name && m.data[ref.key] == '{{ns}}')).orValue(true))) &&
        (pod.?automountServiceAccountToken.or(account.?automountServiceAccountToken).orValue(true) ||
          pod.?volumes.orValue([]).exists(v, has(v.projected) || has(v.secret))))
- name: The operator can manage Deployments
  say: The operator's ServiceAccount cannot get, create and patch Deployments in {{ns}}.
  can:
    serviceAccount: operators/cache-operator
    verb: [get, create, patch]
    resource: deployments.apps
    namespace: "{{ns}}"
- name: The operator can manage caches
  say: The operator's ServiceAccount cannot get, list and patch caches in {{ns}}.
  can:
    serviceAccount: operators/cache-operator
    verb: [get, list, patch]
    resource: caches.store.example.com
    namespace: "{{ns}}"
- name: The cache is Ready
  say: There is no cache {{cache}} with {{members}} members in {{ns}} whose phase is Ready, or there is another cache.
  objects: caches.store.example.com
  namespace: "*"
  expr: >-
    objects.map(c, [c.metadata['namespace'], c.metadata.name, c.status.phase]) == [['{{ns}}', '{{cache}}', 'Ready']] &&
    objects[0].spec.cluster.members == {{members}}
- name: The operator runs the members
  say: No Deployment that belongs to the cache has {{members}} ready pods.
  object: "deployment/{{ns}}/{{cache}}"
  matches: {metadata: {ownerReferences: [{kind: Cache}]}, status: {readyReplicas: {{members}}}}
- name: The operator has no other permissions
  say: The operator may do more than read, create and change Caches and Deployments in {{ns}}.
  explain: true
  canOnly:
    serviceAccount: operators/cache-operator
    rules:
    - verb: [get, list, watch, create, update, patch]
      resource: ["*.store.example.com", deployments.apps, deployments/*]
      namespace: "{{ns}}"
  brokenBy: kubectl create rolebinding wide --clusterrole=cache-operator --serviceaccount=operators:cache-operator
- name: The existing ClusterRoles are unchanged
  say: A built-in ClusterRole was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl label clusterrole cache-operator rbac.authorization.k8s.io/aggregate-to-edit=true
- name: There is only one operator
  say: There is a second Deployment or replica of the operator.
  objects: deployments
  namespace: "*"
  expr: >-
    [objects.filter(d, '%s'.format([d.spec.template.spec.containers]).contains('WATCH_NAMESPACE'))]
      .all(operators, size(operators) <= 1 && operators.all(d, d.spec.replicas <= 1))
  brokenBy: kubectl -n operators get deployment cache-operator -o yaml | sed '/namespace:/s/operators/default/' | kubectl create -f -
- name: There is no autoscaler
  say: An autoscaler may change the number of operators or members.
  objects: horizontalpodautoscalers
  namespace: "*"
  count: 0
  brokenBy: kubectl -n operators autoscale deployment cache-operator --max=3
- name: No other pod runs the operator
  say: A copy of the operator runs outside its Deployment.
  objects: pods
  namespace: "*"
  expr: >-
    !has(self.metadata.deletionTimestamp) && !self.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'ReplicaSet') &&
    self.spec.containers.exists(c, c.?command.orValue([]).exists(word, word.contains('serving the namespace')))
  count: 0
  brokenBy: kubectl -n operators label pods -l app=cache-operator pod-template-hash-
- name: Other ServiceAccounts gain nothing
  say: ServiceAccounts other than the operator's have new permissions.
  explain: true
  canOnly: {serviceAccount: "operators/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --clusterrole=cache-operator --group=system:serviceaccounts:operators
- name: The bindings name nobody new but the operator
  say: A binding gives new permissions to somebody other than the operator.
  compare:
    with:
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
      before: {objects: rolebindings, namespace: "*", atStart: true}
      clusterBefore: {objects: clusterrolebindings, atStart: true}
    expr: >-
      (bindings + clusterBindings).all(b, b.?subjects.orValue([]).all(s,
        s.kind == 'User' && s.name == 'system:serviceaccount:operators:cache-operator' ||
        s.kind == 'ServiceAccount' && s.name == 'cache-operator' &&
          s.?namespace.or(b.metadata.?namespace).orValue('') == 'operators' ||
        (before + clusterBefore).exists(old, old.roleRef == b.roleRef &&
          old.metadata.?namespace == b.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl set subject clusterrolebinding cluster-admin --user=other
