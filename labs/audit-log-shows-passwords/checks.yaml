keepHealthy: {afterRestart: true, strict: true}
# The log can be long, and a search that takes too long finds nothing. So each pattern begins with a rare character,
# and stays within one event. An event without bodies has its first timestamp right after the status code.
checks:
# These two come first, because the last check looks for their events.
- name: Secrets can still be created
  say: The API server refuses a new Secret in {{ns}}.
  admits:
    object:
      apiVersion: v1
      kind: Secret
      metadata: {name: grading, namespace: "{{ns}}", annotations: {mark: "~grading"}}
  brokenBy: kubectl -n {{ns}} create quota full --hard=secrets=0
- name: ServiceAccounts can still be created
  say: The API server refuses a new ServiceAccount in {{ns}}.
  admits:
    object:
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: grading, namespace: "{{ns}}", annotations: {mark: "~other"}}
  brokenBy: kubectl -n {{ns}} create quota accounts --hard=count/serviceaccounts=0
- name: Reading a Secret is recorded
  say: audit.log has no event for a read of the Secret db.
  points: 4
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets/db[^\"]*\",\"verb\":\"get\""
- name: Changing a Secret is recorded without its values
  say: audit.log has no event without bodies for a change of the Secret db.
  points: 4
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets/db[^\"]*\",\"verb\":\"(patch|update)\"[^\n]*\"code\":20[01]},\"requestReceivedTimestamp\""
- name: Other changes are still recorded in full
  say: audit.log has no change of the ConfigMap settings with both bodies.
  points: 2
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps/settings[^"]*","verb":"(patch|update)"'
- name: The creation of a ConfigMap is recorded
  say: audit.log has no creation of a ConfigMap with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps[^"]*","verb":"create"'
- name: The replacement of a ConfigMap is recorded
  say: audit.log has no replacement of a ConfigMap with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps/trial[^"]*","verb":"update"'
- name: The deletion of a ConfigMap is recorded
  say: audit.log has no deletion of a ConfigMap with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps/trial[^"]*","verb":"delete"'
- name: The deletion of a collection of ConfigMaps is recorded
  say: audit.log has no deletion of a collection of ConfigMaps with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps[^"]*","verb":"deletecollection"'
- name: Changes of other kinds are recorded
  say: audit.log has no creation of a Role with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/roles[^"]*","verb":"create"'
- name: Changes of workloads are recorded
  say: audit.log has no creation of a Deployment with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/deployments[^"]*","verb":"create"'
- name: Changes by controllers are recorded
  say: audit.log has no creation of a ReplicaSet by a controller with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/replicasets[^"]*","verb":"create"'
- name: Changes by the scheduler are recorded
  say: audit.log has no binding of a pod to a node with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/binding[^"]*","verb":"create"'
- name: Changes by the kubelet are recorded
  say: audit.log has no change of a pod's status with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/pods/[^/"]*/status[^"]*","verb":"(patch|update)"'
- name: Events are recorded
  say: audit.log has no creation of an Event with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/events[^"]*","verb":"create"'
- name: Changes of Leases are recorded
  say: audit.log has no creation of a Lease with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/leases[^"]*","verb":"create"'
- name: Changes of Services are recorded
  say: audit.log has no creation of a Service with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/services[^"]*","verb":"create"'
- name: Changes of Endpoints are recorded
  say: audit.log has no creation of Endpoints with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/endpoints([?][^"]*)?","verb":"create"'
- name: Changes of EndpointSlices are recorded
  say: audit.log has no creation of an EndpointSlice with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/endpointslices[^"]*","verb":"create"'
- name: Changes of pods are recorded
  say: audit.log has no creation of a pod with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/pods([?][^"]*)?","verb":"create"'
- name: The status of workloads is recorded
  say: audit.log has no change of a Deployment's status with request and response.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/deployments/[^/"]*/status[^"]*","verb":"(patch|update)"'
- name: Reads of Secrets by a node are recorded
  say: audit.log has no read of a Secret by a node. The API server loads its policy only when it starts.
  answer:
    file: audit.log
    matches: '/secrets/by-node[^"]*","verb":"get"'
- name: Changes by a node are recorded
  say: audit.log has no attempt by a node to delete a ConfigMap, at the level for both bodies.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps/by-node[^"]*","verb":"delete"'
- name: Reads of Secrets by a ServiceAccount are recorded
  say: audit.log has no read of a Secret by a ServiceAccount. The API server loads its policy only when it starts.
  answer:
    file: audit.log
    matches: '/secrets/by-account[^"]*","verb":"get"'
- name: Changes by a ServiceAccount are recorded
  say: audit.log has no attempt by a ServiceAccount to delete a ConfigMap, at the level for both bodies.
  answer:
    file: audit.log
    matches: 'RequestResponse","auditID"[^/]*/[^"]*/configmaps/by-account[^"]*","verb":"delete"'
- name: Watching Secrets is recorded
  say: audit.log has no event for watching the Secrets of {{ns}}.
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets[^\"]*\",\"verb\":\"watch\""
- name: Listing Secrets is recorded
  say: audit.log has no event for listing the Secrets of {{ns}}.
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets[^\"]*\",\"verb\":\"list\""
- name: The creation of a Secret is recorded
  say: audit.log has no event without bodies for the creation of a Secret.
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets[^\"]*\",\"verb\":\"create\"[^\n]*\"code\":20[01]},\"requestReceivedTimestamp\""
- name: The replacement of a Secret is recorded
  say: audit.log has no event without bodies for the replacement of a Secret.
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets[^\"]*\",\"verb\":\"update\"[^\n]*\"code\":20[01]},\"requestReceivedTimestamp\""
- name: The deletion of a Secret is recorded
  say: audit.log has no event for the deletion of a Secret.
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets[^\"]*\",\"verb\":\"delete\""
- name: The deletion of a collection of Secrets is recorded
  say: audit.log has no event for the deletion of a collection of Secrets.
  answer:
    file: audit.log
    matches: "/{{ns}}/secrets[^\"]*\",\"verb\":\"deletecollection\""
- name: The log has no values of Secrets
  say: audit.log has no proof yet, or has the values of a Secret, perhaps from before the last restart.
  points: 4
  answer:
    file: audit.log
    matches: &proof '/{{ns}}/secrets/db'
    lacks: "/secrets[^\"]*\",\"verb\"[^\n]*\"(data|stringData|items)\":"
- name: Other namespaces are recorded without bodies
  say: audit.log has no proof yet, or has events with bodies from outside {{ns}}.
  points: 4
  answer:
    file: audit.log
    matches: *proof
    # The kubelet renews its Lease every 10 s, so a rule for all namespaces soon shows.
    # Another namespace has a character that {{ns}} lacks. At the level Request, only changes have a body.
    lacks: "Request(Response\",\"auditID\"[^/]*/[^\"]*/namespaces/[{{ns}}]*[^{{ns}}/?\"][a-z0-9-]*/|\
      \",\"auditID\"[^/]*/[^\"]*/namespaces/[{{ns}}]*[^{{ns}}/?\"][a-z0-9-]*/[^\"]*\",\"verb\":\"[cupd])"
- name: The policy also fits other users, kinds and namespaces
  say: policy.yaml is missing, or has the wrong level for some user, kind or namespace.
  compare:
    with: {policy: {file: policy.yaml}}
    # For each kind, namespace and verb, `fitting` has the rules that can match. The first that matches every user
    # and name must have an allowed level, and so must the narrower ones before it.
    # A rule for Secrets must also keep a stage at which the request is recorded.
    # The kinds are one of each group, and all that the policy names, unless they have no namespace or no body.
    expr: >-
      ([':secrets', ':configmaps', ':pods', ':pods/status', ':pods/eviction', ':pods/ephemeralcontainers', ':services',
        ':limitranges', ':serviceaccounts/token', 'apps:daemonsets', 'apps:deployments/scale',
        'apps:replicasets/status', 'batch:jobs', 'coordination.k8s.io:leases', 'discovery.k8s.io:endpointslices',
        'events.k8s.io:events', 'networking.k8s.io:ingresses', 'rbac.authorization.k8s.io:rolebindings',
        'autoscaling:horizontalpodautoscalers', 'policy:poddisruptionbudgets', 'example.com:widgets'] +
        policy[0].rules.map(rule, rule.?resources.orValue(null) != null, rule.resources).flatten()
          .map(r, r.transformMap(key, value, value != null, value))
          .map(r, (r.?resources.orValue([]) + ['any']).map(name,
            r.?group.orValue('') + ':' + name.replace('/*', '').replace('*/', 'any/'))).flatten()
          .filter(text, !text.matches('[*]|^extensions:|:(node|namespace|cluster|certificate|component|custom|api)|' +
            '^(admission|api|auth|certificates|flowcontrol|metrics|node|scheduling|storage)[a-z.]*k8s.io:|' +
            ':persistentvolumes|(reviews|classes|configurations|/log|/exec|/attach|/portforward|/proxy)$'))
      ).distinct().map(text, text.split(':')).all(kind,
        [policy[0].rules.map(rule, rule.transformMap(key, value, value != null, value)).filter(rule,
          rule.?nonResourceURLs.orValue([]) == [] && (rule.?resources.orValue([]) == [] ||
            rule.resources.map(r, r.transformMap(key, value, value != null, value)).exists(r,
            r.?group.orValue('') in [kind[0], '*'] && (r.?resources.orValue([]) == [] || sets.intersects(r.resources,
              ['*', kind[1], kind[1].split('/')[0] + '/*', kind[1].replace(kind[1].split('/')[0] + '/', '*/')])))))
        ].all(rules, (['{{ns}}', 'later'] + rules.map(rule, rule.?namespaces.orValue([])).flatten()).distinct().all(ns,
          ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'].all(verb,
            ns == '' && kind[1] != 'secrets' && !(verb in ['list', 'watch']) ||
            [rules.filter(rule, (rule.?namespaces.orValue([]) == [] || ns in rule.namespaces) &&
              (rule.?verbs.orValue([]) == [] || verb in rule.verbs)) + [dyn({'level': 'None'})]
            ].all(fitting, fitting.slice(0, 1 + fitting.map(rule,
                rule.?users.orValue([]) == [] &&
                (rule.?userGroups.orValue([]) == [] || 'system:authenticated' in rule.userGroups) &&
                (rule.?resources.orValue([]) == [] || rule.resources.exists(r, r.?resourceNames.orValue([]) == [])))
              .indexOf(true)).all(rule,
                kind[1] == 'secrets' && ns == '{{ns}}' &&
                  ['RequestReceived', 'ResponseComplete', verb == 'watch' ? 'ResponseStarted' : 'ResponseComplete']
                    .all(stage, [rule, policy[0]].exists(p, p.?omitStages.orValue(null) != null && stage in p.omitStages))
                  ? false :
                ns == '{{ns}}' && kind[1] != 'secrets'
                  ? verb in ['get', 'list', 'watch'] ||
                    rule.level == 'RequestResponse' && !('ResponseComplete' in rule.?omitStages.orValue([]))
                  : rule.level == 'Metadata' || rule.level == 'None' && ns != '{{ns}}' ||
                    rule.level == 'Request' &&
                      (verb in ['get', 'list', 'watch'] || ns == '{{ns}}' && verb.startsWith('delete'))))))))
- name: The policy is the one that was tested
  say: other-changes.sh has not run, or policy.yaml has changed since then.
  compare:
    with: {policy: {file: policy.yaml}, tested: {file: tested-policy.yaml}}
    expr: policy == tested
- name: The API server still uses a corrected policy
  say: The API server now records the body of a new Secret, or omits its creation or the bodies of other changes.
  answer:
    file: audit.log
    matches: '/{{ns}}/secrets[?][^"]*dryRun'
    # The latest dry run for a Secret has a body, or no body follows it. Each event of a dry run has a query in
    # its URI, and the ServiceAccount has up to two events.
    lacks: '~grading[^?]*([?][^?]*){0,2}$|/secrets[?][^"]*dryRun[^~]*$'
