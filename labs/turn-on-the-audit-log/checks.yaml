keepHealthy: {cost: 3, afterRestart: true, strict: true, strictNodes: true}
# The checks send anonymous requests, which are rejected but audited, and look for them in the log.
checks:
- name: Secrets are recorded without bodies
  say: The log on the node does not show every kind of request for Secrets at the level Metadata.
  points: 3
  onNode:
    node: controlplane
    run: |
      id=trial-$RANDOM$RANDOM
      url=https://127.0.0.1:6443/api/v1/namespaces/default/secrets
      for method in GET POST PUT PATCH DELETE; do curl -sk -m 2 -o /dev/null -X $method $url/$id; done
      for watch in false true; do curl -sk -m 2 -o /dev/null "$url?labelSelector=$id&watch=$watch"; done
      sleep 0.2
      tail -n 200 /var/log/kubernetes/audit.log | grep $id | jq -r 'select(.level == "Metadata").verb' | sort -u | xargs
    equals: create delete get list patch update watch
- name: Changes of Deployments are recorded with their request
  say: The log on the node does not show every kind of change of a Deployment in {{ns}} with only the request body.
  points: 3
  onNode:
    node: controlplane
    run: |
      id=trial-$RANDOM$RANDOM
      url=https://127.0.0.1:6443/apis/apps/v1/namespaces/{{ns}}/deployments
      for method in POST PUT PATCH DELETE; do curl -sk -m 2 -o /dev/null -X $method $url/$id; done
      sleep 0.2
      tail -n 200 /var/log/kubernetes/audit.log | grep $id |
        jq -r 'select(.level == "Request" and .stage == "ResponseComplete").verb' | sort -u | xargs
    equals: create delete patch update
- name: Nothing else is recorded
  say: The node has no events in /var/log/kubernetes/audit.log.
  points: 2
  onNode: {node: controlplane, run: test -s /var/log/kubernetes/audit.log}
  also:
  - say: The log shows a request that the task does not ask for.
    explain: true
    onNode:
      node: controlplane
      run: |
        id=trial-$RANDOM$RANDOM
        send() { curl -sk -m 2 -o /dev/null -X $1 "https://127.0.0.1:6443/$2"; }
        send GET apis/apps/v1/namespaces/{{ns}}/deployments/$id
        send GET "apis/apps/v1/namespaces/{{ns}}/deployments?labelSelector=$id"
        send GET "apis/apps/v1/namespaces/{{ns}}/deployments?labelSelector=$id&watch=true"
        send DELETE apis/apps/v1/namespaces/default/deployments/$id
        send DELETE apis/apps/v1/namespaces/{{ns}}/statefulsets/$id
        send DELETE api/v1/namespaces/{{ns}}/configmaps/$id
        send DELETE api/v1/namespaces/{{ns}}/pods/$id
        sleep 0.2
        tail -n 400 /var/log/kubernetes/audit.log | grep $id | tail -n 1 | jq -r '.verb + " " + .requestURI'
      equals: ""
- name: The policy is in the right file, and loaded
  say: The API server does not use /etc/kubernetes/audit/policy.yaml of the node.
  onNode:
    node: controlplane
    # The container may see the file under another path.
    run: |
      server=/proc/$(pidof -s kube-apiserver)
      file=$(tr '\0' ' ' < $server/cmdline | sed -E 's/.*--audit-policy-file[= ]([^ ]+).*/\1/')
      cmp "$server/root$file" /etc/kubernetes/audit/policy.yaml
  also:
  - say: The API server has not loaded the present version of its files.
    onNode: {node: controlplane, run: kubeloop-next-start kube-apiserver}
- name: Old logs are kept for {{days}} days
  say: The API server does not keep old logs for {{days}} days.
  object: pod/kube-system/kube-apiserver-controlplane
  # Of several such flags, the last one counts.
  expr: >-
    [(self.spec.containers[0].command + self.spec.containers[0].?args.orValue([])).join(' ').split('--audit-log-maxage')]
      .all(parts, size(parts) > 1 && parts[size(parts) - 1].matches('^[= ]{{days}}( |$)'))
