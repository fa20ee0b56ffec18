# Each check sends requests that change nothing, and looks for them in the log.
checks:
- name: Secrets are recorded without bodies
  say: The log on the node does not show a read and a write of a Secret at the level Metadata.
  points: 3
  onNode:
    node: controlplane
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf; log=/var/log/kubernetes/audit.log id=trial-$RANDOM$RANDOM
      test -f $log || exit 1
      kubectl -n default get secret $id; kubectl -n {{ns}} create secret generic $id --dry-run=server
      count() { tail -n 200 $log | grep $id | grep ResponseComplete | grep -c '"level":"Metadata"'; }
      for _ in 1 2 3 4 5; do [ "$(count)" -ge 2 ] && exit 0; sleep 0.2; done; exit 1
- name: Changes of Deployments are recorded with their request
  say: The log on the node does not show the creation of a Deployment in {{ns}} with its request.
  points: 3
  onNode:
    node: controlplane
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf; log=/var/log/kubernetes/audit.log id=trial-$RANDOM$RANDOM
      test -f $log || exit 1
      kubectl -n {{ns}} create deployment $id --image=nginx --dry-run=server
      for _ in 1 2 3 4 5; do tail -n 200 $log | grep $id | grep -q requestObject && exit 0; sleep 0.2; done; exit 1
- name: Nothing else is recorded
  say: The log on the node does not show the reading of a Secret as the only one of four requests.
  points: 2
  onNode:
    node: controlplane
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf; log=/var/log/kubernetes/audit.log id=$RANDOM$RANDOM
      test -f $log || exit 1
      kubectl -n {{ns}} get deployment other-$id; kubectl -n {{ns}} create configmap other-$id --dry-run=server
      kubectl -n default create deployment other-$id --image=nginx --dry-run=server; kubectl get secret last-$id
      for _ in 1 2 3 4 5; do
        if tail -n 200 $log | grep -q last-$id; then ! tail -n 400 $log | grep -q other-$id; exit; fi
        sleep 0.2
      done; exit 1
- name: Old logs are kept for {{days}} days
  say: The running API server does not keep old logs for {{days}} days.
  object: pod/kube-system/kube-apiserver-controlplane
  expr: >-
    (self.spec.containers[0].command + self.spec.containers[0].?args.orValue([])).join(' ')
      .matches('--audit-log-maxage[= ]{{days}}( |$)')
