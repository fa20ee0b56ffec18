keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The kind is defined
  say: There is no established CRD for the namespaced kind Queue, with only the version v1.
  object: crd/queues.messaging.example.com
  condition: Established
  matches: {spec: {scope: Namespaced, names: {kind: Queue}, versions: {$size: 1}}}
- name: The smallest queue is accepted
  say: A queue with one partition and without delivery is not accepted.
  admits:
    object: &queue
      apiVersion: messaging.example.com/v1
      kind: Queue
      metadata: {name: trial, namespace: kube-system}    # the namespace that a policy is most likely to leave out
      spec: {partitions: 1}
- name: The largest queue is accepted
  say: A queue with {{tens}}0 partitions and the delivery AtMostOnce is not accepted.
  admits: {object: {<<: *queue, spec: {partitions: {{tens}}0, delivery: AtMostOnce}}}
- name: The example is accepted
  say: A queue with the delivery AtLeastOnce is not accepted.
  admits:
    object: {<<: *queue, metadata: {name: trial-3, namespace: "{{ns}}"}, spec: {partitions: 3, delivery: AtLeastOnce}}
- name: A queue needs a partition
  say: The API server does not refuse a queue with 0 partitions.
  refuses: {object: {<<: *queue, spec: {partitions: 0}}}
- name: Too many partitions are refused
  say: The API server does not refuse a queue with more than {{tens}}0 partitions in every namespace.
  refuses: {object: {<<: *queue, spec: {partitions: {{tens}}1}}}
- name: Half a partition is refused
  say: The API server does not refuse a queue with 1.5 partitions.
  refuses: {object: {<<: *queue, spec: {partitions: 1.5}}}
- name: A negative number of partitions is refused
  say: The API server does not refuse a queue with -1 partitions.
  refuses: {object: {<<: *queue, spec: {partitions: -1}}}
- name: A string as the number of partitions is refused
  say: The API server does not refuse a queue whose partitions are a string.
  refuses: {object: {<<: *queue, spec: {partitions: "3"}}}
- name: Null as the number of partitions is refused
  say: The API server does not refuse a queue whose partitions are null.
  refuses: {object: {<<: *queue, spec: {partitions: null}}}
- name: An empty delivery is refused
  say: The API server does not refuse a queue whose delivery is an empty string.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: ""}}}
- name: A delivery in lower case is refused
  say: The API server does not refuse a queue with the delivery atleastonce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: atleastonce}}}
- name: A delivery with a similar name is refused
  say: The API server does not refuse a queue with the delivery AtLeastOnceOrAtMostOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtLeastOnceOrAtMostOnce}}}
- name: The delivery ExactlyOnce is refused
  say: The API server does not refuse a queue with the delivery ExactlyOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: ExactlyOnce}}}
- name: A delivery that begins in lower case is refused
  say: The API server does not refuse a queue with the delivery atLeastOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: atLeastOnce}}}
- name: A delivery with its middle word in lower case is refused
  say: The API server does not refuse a queue with the delivery AtleastOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtleastOnce}}}
- name: A delivery with another middle word is refused
  say: The API server does not refuse a queue with the delivery AtBestOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtBestOnce}}}
- name: A misspelled delivery is refused
  say: The API server does not refuse a queue with the delivery AtLastOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtLastOnce}}}
- name: A shortened delivery is refused
  say: The API server does not refuse a queue with the delivery AtOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtOnce}}}
- name: The beginning of a delivery is refused
  say: A queue with only the beginning of a valid delivery is not refused.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtLeast}}}
- name: A delivery with a prefix is refused
  say: The API server does not refuse a queue with the delivery xAtMostOnce.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: xAtMostOnce}}}
- name: A delivery with a suffix is refused
  say: The API server does not refuse a queue with the delivery AtMostOnces.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: AtMostOnces}}}
- name: A number as the delivery is refused
  say: The API server does not refuse a queue whose delivery is a number.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: 1}}}
- name: An unknown delivery is refused
  say: The API server does not refuse a queue with the delivery Sometimes.
  refuses: {object: {<<: *queue, spec: {partitions: 1, delivery: Sometimes}}}
- name: A queue without partitions is refused
  say: The API server does not refuse a queue whose spec lacks partitions.
  refuses: {object: {<<: *queue, spec: {delivery: AtLeastOnce}}}
- name: A queue without a spec is refused
  say: The API server does not refuse a queue that has no spec.
  refuses:
    object: {apiVersion: messaging.example.com/v1, kind: Queue, metadata: {name: trial, namespace: kube-system}}
- name: Null as the spec is refused
  say: The API server does not refuse a queue whose spec is null.
  refuses: {object: {<<: *queue, spec: null}}
- name: The schema lists no other values
  say: There is no CRD, or its schema lists a further delivery, or leaves out a number of partitions.
  object: crd/queues.messaging.example.com
  expr: >-
    [self.spec.versions[0].schema.openAPIV3Schema.?properties.?spec.?properties.orValue({})].all(fields,
      fields.?delivery.?enum.orValue([]).all(value, value in ['AtLeastOnce', 'AtMostOnce'] || value == null) &&
      (!fields.?partitions.?enum.hasValue() ||
        sets.equivalent(fields.partitions.enum, lists.range({{tens}}0).map(n, n + 1))))
- name: Patterns and rules allow no other delivery
  say: There is no CRD, or a pattern or rule in its schema allows a further delivery.
  object: crd/queues.messaging.example.com
  # Without an enum, rules may name no other value. A pattern is tried on its own words, and on each delivery with a
  # part left out or repeated, its end in another case, or a further character.
  expr: >-
    [['AtLeastOnce', 'AtMostOnce']].all(valid,
      [self.spec.versions[0].schema.openAPIV3Schema.?properties.?spec.orValue({})].all(spec,
        [spec.?properties.?delivery.orValue({})].all(field, has(field.enum) || (!has(field.pattern) ||
          spec[?'x-kubernetes-validations'].orValue([]).exists(v, v.rule.contains('Least')) ?
          [spec, field].all(part, part[?'x-kubernetes-validations'].orValue([]).all(v,
            v.rule.findAll('["\'][A-Za-z]+').all(word, valid.join('').contains(word.substring(1))))) :
          'x-kubernetes-validations' in field ||
          (field.pattern.findAll('[A-Za-z-]+').map(word, [word, word + 'Once', 'At' + word + 'Once']).flatten() +
            valid.map(v, lists.range(size(v) + 1).map(i,
              (lists.range(size(v) + 1).map(j, v.substring(j)) + [' ', '-', '_', 's'].map(c, c + v.substring(i)) +
                [v.substring(i).lowerAscii(), v.substring(i).upperAscii()]).map(end, v.substring(0, i) + end)
            ).flatten()).flatten()
          ).all(word, word in valid || !word.matches(field.pattern) ||
            size(word) < field.?minLength.orValue(0) || size(word) > field.?maxLength.orValue(99))))))
- name: The limit also holds in other namespaces
  say: The API server does not refuse a queue with more than {{tens}}0 partitions in the namespace default.
  refuses: {object: {<<: *queue, metadata: {name: trial, namespace: default}, spec: {partitions: {{tens}}1}}}
- name: Other namespaces accept queues too
  say: A valid queue is not accepted in the namespace default.
  admits: {object: {<<: *queue, metadata: {name: 2nd.other, namespace: default}, spec: {partitions: 2}}}
- name: This is the only CRD, and it lets queues change
  say: There is not exactly one CRD, or its rules refuse a valid change of a queue.
  objects: crds
  expr: >-
    size(objects) == 1 && [objects[0].spec.versions[0].schema.openAPIV3Schema].all(root,
      [root.?properties.?spec.?properties.orValue({})].all(fields,
        ([root, root.?properties.?spec.orValue({})] + fields.map(name, fields[name])).all(part,
          part[?'x-kubernetes-validations'].orValue([]).all(v, !v.rule.contains('oldSelf')))))
- name: The rules apply to all queues, and to updates
  say: An admission policy or its binding exempts some queues or users, or treats changed queues differently.
  compare:
    with:
      policies: {objects: validatingadmissionpolicies}
      bindings: {objects: validatingadmissionpolicybindings}
    expr: >-
      (policies.map(p, p.spec.matchConstraints.resourceRules) +
        bindings.map(b, b.spec.?matchResources.?resourceRules.orValue([]))).all(rules,
          size(rules) == 0 || rules.exists(rule, sets.intersects(rule.operations, ['UPDATE', '*']))) &&
      policies.all(p, bindings.filter(b, b.spec.policyName == p.metadata.name).all(b,
        (p.spec.?validations.orValue([]) + p.spec.?matchConditions.orValue([]) + p.spec.?variables.orValue([])).all(v,
          !v.expression.matches('oldObject|userInfo|namespace|metadata')) &&
        [p.spec.matchConstraints, b.spec.?matchResources.orValue({})].all(match,
          ['namespaceSelector', 'objectSelector'].all(key, size(match[?key].orValue({})) == 0))))
  brokenBy: |
    echo '---
    {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: new},
      spec: {validations: [{expression: "true"}], matchConstraints: {resourceRules: [
        {apiGroups: [messaging.example.com], apiVersions: [v1], operations: [CREATE], resources: [queues]}]}}}' |
      kubectl create -f -
- name: No quota refuses valid queues
  say: A ResourceQuota limits the number of queues.
  objects: resourcequotas
  namespace: "*"
  expr: "'count/queues.messaging.example.com' in self.spec.?hard.orValue({})"
  count: 0
  brokenBy: kubectl create quota few --hard=count/queues.messaging.example.com=5
- name: The team manages its queues
  say: The group {{ns}}-team cannot get, list, create and delete queues in {{ns}}.
  points: 6
  can:
    user: somebody
    groups: ["{{ns}}-team"]
    verb: [get, list, create, delete]
    resource: queues.messaging.example.com
    namespace: "{{ns}}"
- name: The team gets no other permissions
  say: The group {{ns}}-team can do more than get, list, create and delete queues in {{ns}}.
  explain: true
  canOnly:
    user: somebody
    groups: ["{{ns}}-team"]
    rules:
    - {verb: [get, list, create, delete], resource: queues.messaging.example.com, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole=view --group={{ns}}-team
- name: The team gets no queues of other API groups
  say: The group {{ns}}-team has permissions for queues in every API group.
  # canOnly accepts such a rule.
  cannot:
    user: somebody
    groups: ["{{ns}}-team"]
    verb: [get, list, create, delete]
    resource: queues.other.example.com
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding any --clusterrole=cluster-admin --group={{ns}}-team
- name: New bindings name only the team
  say: A binding gives permissions to somebody other than the team.
  compare:
    with:
      global: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*"}
      oldGlobal: {objects: clusterrolebindings, atStart: true}
      oldLocal: {objects: rolebindings, namespace: "*", atStart: true}
    expr: >-
      (global + local).all(b, b.?subjects.orValue([]).all(s, s.kind == 'Group' && s.name == '{{ns}}-team') ||
        (oldGlobal + oldLocal).exists(old, old.metadata.uid == b.metadata.uid && old.?subjects == b.?subjects))
  brokenBy: kubectl -n {{ns}} create rolebinding other --clusterrole=view --user=other
- name: Kubernetes' own ClusterRoles are unchanged
  say: One of the default ClusterRoles was deleted or changed, perhaps through aggregation.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole system:kube-dns
- name: Kubernetes' own Roles are unchanged
  say: One of the default Roles was changed or deleted.
  untouched: {objects: roles, namespace: "*"}
  brokenBy: kubectl -n kube-system delete role extension-apiserver-authentication-reader
