keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
# Each check sends requests that change nothing, and looks for them in the log.
checks:
- name: Secrets are recorded without bodies
  say: The log on the node does not show every kind of request for Secrets at the level Metadata.
  points: 3
  onNode:
    node: controlplane
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf; log=/var/log/kubernetes/audit.log id=trial-$RANDOM$RANDOM
      test -f $log || exit 1
      kubectl -n default get secret $id; kubectl -n {{ns}} create secret generic $id --dry-run=server
      kubectl get secrets -A -l $id; kubectl -n kube-system delete secret $id --dry-run=server
      key=/etc/kubernetes/pki/apiserver-kubelet-client api=https://127.0.0.1:6443/api/v1/namespaces/{{ns}}
      send() { curl -sk -m 2 --cert $key.crt --key $key.key -o /dev/null -X "$1" "$api/$2"; }
      send PUT "secrets/$id?dryRun=All"; send PATCH "secrets/$id?dryRun=All"
      send DELETE "secrets?labelSelector=$id&dryRun=All"
      send GET "secrets?watch=true&resourceVersion=$id"    # an invalid version, so that the watch ends at once
      verbs() { tail -n 200 $log | grep $id | grep '"level":"Metadata"' | grep -o '"verb":"[a-z]*"' | sort -u; }
      for _ in 1 2 3 4 5; do [ "$(verbs | wc -l)" -ge 8 ] && exit 0; sleep 0.2; done; exit 1
- name: Changes of Deployments are recorded with their request
  say: The log on the node does not show every kind of change of a Deployment in {{ns}} with only the request body.
  points: 3
  onNode:
    node: controlplane
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf; log=/var/log/kubernetes/audit.log id=trial-$RANDOM$RANDOM
      test -f $log || exit 1
      kubectl -n {{ns}} create deployment $id --image=nginx --dry-run=server
      key=/etc/kubernetes/pki/apiserver-kubelet-client
      for method in PUT PATCH DELETE; do
        curl -sk --cert $key.crt --key $key.key -X $method -o /dev/null \
          "https://127.0.0.1:6443/apis/apps/v1/namespaces/{{ns}}/deployments/$id?dryRun=All"
      done
      # Only this stage has the body.
      events() { tail -n 200 $log | grep $id | grep '"stage":"ResponseComplete"'; }
      verbs() { events | grep '"level":"Request"' | grep -o '"verb":"[a-z]*"' | sort -u; }
      for _ in 1 2 3 4 5; do [ "$(verbs | wc -l)" -ge 4 ] && exit 0; sleep 0.2; done; exit 1
- name: Nothing else is recorded
  say: The log on the node does not show the reading of a Secret as the only one of several requests.
  points: 2
  onNode:
    node: controlplane
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf; log=/var/log/kubernetes/audit.log id=$RANDOM$RANDOM
      test -f $log || exit 1
      kubectl -n {{ns}} get deployment other-$id; kubectl -n {{ns}} create configmap other-$id --dry-run=server
      kubectl -n {{ns}} get deployments -l other-$id; kubectl -n {{ns}} delete statefulset other-$id --dry-run=server
      kubectl -n default get configmap other-$id; kubectl -n {{ns}} get pod other-$id; kubectl get node other-$id
      key=/etc/kubernetes/pki/apiserver-kubelet-client
      curl -sk -m 2 --cert $key.crt --key $key.key -o /dev/null \
        "https://127.0.0.1:6443/apis/apps/v1/namespaces/{{ns}}/deployments?watch=true&resourceVersion=other-$id"
      kubectl -n default create deployment other-$id --image=nginx --dry-run=server; kubectl get secret last-$id
      for _ in 1 2 3 4 5; do
        if tail -n 200 $log | grep -q last-$id; then ! tail -n 400 $log | grep -q other-$id; exit; fi
        sleep 0.2
      done; exit 1
- name: The policy has no exceptions or additions
  say: The policy file lacks a rule, exempts some users or objects, or records more than it should.
  onNode:
    node: controlplane
    # Real requests can try only a few users, namespaces and resources. So this makes up the most general requests
    # that each rule covers, and compares the level that the policy gives them with the task.
    # The group extensions, which old examples list, gets no requests.
    run: |
      yq -o json . /etc/kubernetes/audit/policy.yaml | jq -e '
        (.omitStages // []) as $omitted |
        all(.rules[]; .level == "None" or (.nonResourceURLs | length == 0)) and all(
          (.rules | map(select(.nonResourceURLs | length == 0))) as $rules | ($rules[], {}) as $rule |
          (["", "secrets"], ["", "other"], ["apps", "deployments"], ["apps", "other"],
            ($rule.resources[]? | select(.group != "extensions") |
              (.resources[]? // "other") as $kind | [(.group // ""), $kind])) as $what |
          $what[0] as $group | $what[1] as $kind | ($rule.resources[]?.resourceNames[]? // "other") as $name |
          ($rule.users[]? // "other") as $user | ($rule.userGroups[]? // "other") as $team |
          ($rule.namespaces[]? // ("{{ns}}", "other")) as $namespace |
          ($rules | map(select(
            any(.users[]? // $user; . == $user) and any(.userGroups[]? // $team; . == $team) and
            any(.namespaces[]? // $namespace; . == $namespace) and
            any(.resources[]? // {group: $group}; ((.group // "") | IN(($group, "*"))) and
              any(.resourceNames[]? // $name; . == $name) and
              any(.resources[]? // "*"; IN(($kind, $kind + "/*", "*"))))))) as $fitting |
          ("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection") as $verb |
          ($fitting | map(select(any(.verbs[]? // $verb; . == $verb))) | .[0] // {level: "None"} |
            ({Metadata: ["RequestReceived", "ResponseComplete"]}[.level] // ["ResponseComplete"]) as $stages |
            if .level != "None" and $stages - $omitted - (.omitStages // []) == [] then "omitted" else .level end
          ) as $level |
          if $kind | startswith("secrets") then
            $level == "Metadata" or ($level == "None" and $what != ["", "secrets"])
          elif ($kind | startswith("deployments")) and $namespace == "{{ns}}" and ($verb | test("get|list|watch") | not) then
            $level == "Request" or ($level == "None" and ($what != ["apps", "deployments"] or $verb == "deletecollection"))
          else $level == "None" end; .)'
- name: The policy is in the right file, and loaded
  say: The API server does not use /etc/kubernetes/audit/policy.yaml of the node, has loaded an older version, or has a second manifest without it.
  onNode:
    node: controlplane
    # The container may see the file under another path.
    run: |
      pid=$(pidof -s kube-apiserver)
      file=$(tr '\0' '\n' < /proc/$pid/cmdline | grep -A 1 -E -e '^--audit-policy-file(=|$)' |
        sed 's/^--audit-policy-file=//' | grep -v ^- | tail -n 1)
      [ -n "$file" ] && cmp "/proc/$pid/root/$file" /etc/kubernetes/audit/policy.yaml || exit 1
      for manifest in $(grep -ls 'component: kube-apiserver' /etc/kubernetes/manifests/*); do
        grep -q -e --audit-policy-file $manifest || exit 1
      done
      kubeloop-next-start kube-apiserver
- name: The flags lead to the files of the task
  say: The API server's policy or log is not the file of the node that the task names. A copy or a link is not enough.
  object: pod/kube-system/kube-apiserver-controlplane
  expr: >-
    {'policy-file': '/etc/kubernetes/audit/policy.yaml', 'log-path': '/var/log/kubernetes/audit.log'}.all(flag, file,
      [(self.spec.containers[0].command + self.spec.containers[0].?args.orValue([])).join(' ')
        .findAll('--audit-' + flag + '[= ][^ ]+').last().value().find('[^= ]+$')].all(path,
        self.spec.containers[0].volumeMounts.exists(m, path.startsWith(m.mountPath) && self.spec.volumes.exists(v,
          v.name == m.name && file.findAll('[^/]+') ==
            (v.hostPath.path + '/' + m.?subPath.orValue('') + '/' + path.substring(size(m.mountPath)))
              .findAll('[^/]+')))))
- name: Old logs are kept for {{days}} days
  say: The running API server does not keep old logs for {{days}} days, or cannot rename its log to rotate it.
  object: pod/kube-system/kube-apiserver-controlplane
  # A file that is a mount point cannot be renamed.
  expr: >-
    [(self.spec.containers[0].command + self.spec.containers[0].?args.orValue([])).join(' ')].all(line,
      !self.spec.containers[0].volumeMounts.exists(m, line.matches('--audit-log-path[= ]' + m.mountPath + '( |$)')) &&
      line.findAll('--audit-log-maxage[= ][^ ]+').last().orValue('').matches('[= ]{{days}}$') &&
      line.findAll('--audit-log-maxbackup[= ][^ ]+').last().orValue('=0').matches('[= ]0$'))
- name: The other flags, the image and the probes are unchanged
  say: The API server has another image, other probes, or other flags besides those for auditing.
  compare:
    with:
      now: {object: pod/kube-system/kube-apiserver-controlplane}
      before: {object: pod/kube-system/kube-apiserver-controlplane, atStart: true}
    expr: >-
      ['image', 'startupProbe', 'livenessProbe', 'readinessProbe'].all(key,
        now.spec.containers[0][?key] == before.spec.containers[0][?key]) &&
      sets.equivalent(before.spec.containers[0].command.filter(word, word.startsWith('--')),
        (now.spec.containers[0].command + now.spec.containers[0].?args.orValue([]))
          .filter(word, word.startsWith('--') && !word.startsWith('--audit-')))
  brokenBy: kubeloop ssh controlplane -- sed -i /--enable-admission-plugins/d /etc/kubernetes/manifests/kube-apiserver.yaml
