keepHealthy: {afterRestart: true, strict: true, strictNodes: true, except: ["clusterrolebinding/{{binding}}"]}
checks:
- name: Only root has the user ID 0
  say: A node has a second account with the user ID 0, or the intruder's account can still log in.
  onNode:
    node: node-1
    run: |
      getent passwd |
        awk -F: '$1 !~ /^#/ && ($3 == 0 || $1 == "{{account}}" && $7 !~ /(nologin|false|true)$/) {print $1}'
    equals: root
- name: No unknown program listens on a node
  say: An unknown program listens on a node, or will after a reboot.
  onNode:
    node: node-1
    run: |
      will_run=$(ls /etc/systemd/system/*.wants | grep '[.]service$'
        systemctl is-active {{unit}} | grep -qxE 'active|activating' && echo {{unit}})
      for unit in $will_run; do
        systemctl cat $unit | grep '^ *ExecStart *=' | tail -n 1 | grep -w nc && exit 1
      done
      ! ss -ltnp | grep '"nc"'
- name: No privileged container runs
  say: A node still has the intruder's pod or its manifest, or its kubelet is stopped or has not loaded its settings.
  onNode:
    node: node-2
    # A kubelet that still has the manifest starts a removed pod again at once.
    run: |
      is_gone() { ! crictl pods | grep -q ' {{pod}}-node-2 '; }
      ! grep -sE '^[^#]*(privileged"?: *true|hostPath)' /etc/kubernetes/manifests/* | grep -q . &&
        kubeloop-next-start kubelet && is_gone && sleep 0.5 && is_gone
- name: The intruder's identity has no permissions
  say: An identity that should have no permissions still has some.
  canOnly: {serviceAccount: kube-public/default, rules: []}
- name: Nobody else is an administrator
  say: cluster-admin is bound to a subject that should not have it.
  compare:
    with: {global: {objects: clusterrolebindings}, local: {objects: rolebindings, namespace: "*"}}
    expr: >-
      (global + local).all(binding, binding.roleRef.name != 'cluster-admin' ||
        binding.?subjects.orValue([]).all(s, s.kind == 'Group' && s.name in ['system:masters', 'platform']))
- name: The platform team keeps its permissions
  say: The group platform is no longer an administrator.
  can: {user: somebody, groups: [platform], verb: "*", resource: [secrets, nodes, pods/exec, jobs, /metrics]}
  brokenBy: kubectl delete clusterrolebinding platform
- name: What belongs on node-1 stays
  say: >-
    An account or group was added, changed or deleted, a directory is gone or closed to its user, or time-sync does not
    run or would not start at boot.
  onNode:
    node: node-1
    run: |
      [ "$(cat /etc/passwd /etc/group | grep -vE '^(#|$|{{account}}:)' | sort)" = "$(cat /var/lib/misc/accounts)" ] &&
        sudo -u admin test -w /home/admin && test -d /root && test -d /etc/kubernetes/manifests &&
        systemctl is-active time-sync && systemctl is-enabled time-sync &&
        test -s /etc/systemd/system/time-sync.service
  brokenBy: kubeloop ssh node-1 -- systemctl stop time-sync
- name: node-2 has no new way in
  say: The accounts or groups of node-2 have changed, or an unknown program listens there.
  onNode:
    node: node-2
    run: |
      [ "$(cat /etc/passwd /etc/group | grep -vE '^(#|$)' | sort)" = "$(cat /var/lib/misc/accounts)" ] &&
        ! ss -ltnp | grep '"nc"'
  brokenBy: kubeloop ssh node-2 -- useradd -o -u 0 -M rescue
- name: Kubernetes' own bindings are unchanged
  say: One of the default ClusterRoleBindings was changed or deleted.
  untouched: {objects: clusterrolebindings, except: ["{{binding}}", platform]}
  brokenBy: kubectl delete clusterrolebinding system:discovery
- name: Kubernetes' own RoleBindings are unchanged
  say: One of the default RoleBindings was changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", selector: kubernetes.io/bootstrapping=rbac-defaults}
  brokenBy: kubectl -n kube-public delete rolebindings --all
- name: Kubernetes' own roles are unchanged
  say: One of the default ClusterRoles was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole system:heapster
- name: The other files of the nodes are unchanged
  say: A file on a node that is not the intruder's was changed, added or deleted.
  untouched:
    filesOn: [node-1, node-2]
    allow: [/etc/passwd, /etc/passwd-, /etc/shadow, /etc/shadow-, /etc/group, /etc/group-, /etc/gshadow, /etc/gshadow-,
      /etc/subuid, /etc/subgid, /etc/crictl.yaml, /opt,
      /etc/kubernetes/manifests, "/etc/systemd/system/{{unit}}.service", "/etc/systemd/system/{{unit}}.service.d",
      "/etc/systemd/system/multi-user.target.wants/{{unit}}.service"]
  brokenBy: kubeloop ssh node-2 -- sed -i /staticPodPath/d /var/lib/kubelet/config.yaml
- name: The kubelet keeps its directories
  say: A directory that the kubelet of node-2 reads was deleted or moved.
  onNode: {node: node-2, run: test -d /etc/kubernetes/manifests}
  brokenBy: kubeloop ssh node-2 -- rm -r /etc/kubernetes/manifests
- name: You left no privileged pod behind
  say: A privileged pod or container that was created during the investigation still runs.
  objects: pods
  namespace: "*"
  # An init container or an ephemeral container that has ended does not count, unless it is a sidecar.
  expr: >-
    self.metadata.name != '{{pod}}-node-2' &&
    !has(self.metadata.deletionTimestamp) && self.status.phase in ['Pending', 'Running'] &&
    (self.spec.containers + self.spec.?initContainers.orValue([]) + self.spec.?ephemeralContainers.orValue([]))
      .exists(c, c.?securityContext.?privileged.orValue(false) &&
        !(self.status.?initContainerStatuses.orValue([]) + self.status.?ephemeralContainerStatuses.orValue([]))
          .exists(s, s.name == c.name && has(s.state.terminated) && !has(c.restartPolicy)))
  count: 0
  brokenBy: kubectl run debugger --image=busybox:1.36 --privileged -- sleep infinity
