checks:
- name: AppArmor confines both agents
  say: Not both nodes have a ready agent under the AppArmor profile.
  points: 3
  objects: pods
  namespace: "{{ns}}"
  condition: Ready
  expr: >-
    self.spec.containers.all(c, !c.?securityContext.?privileged.orValue(false) &&
      c.?securityContext.?appArmorProfile.or(self.spec.?securityContext.?appArmorProfile).?localhostProfile.orValue(
        self.metadata.?annotations[?'container.apparmor.security.beta.kubernetes.io/agent'].orValue(''))
      in ['{{profile}}', 'localhost/{{profile}}'])
  count: 2
- name: seccomp confines both agents
  say: Not both nodes have a ready agent under a seccomp profile from the node.
  points: 3
  objects: pods
  namespace: "{{ns}}"
  condition: Ready
  expr: >-
    self.spec.containers.all(c, !c.?securityContext.?privileged.orValue(false) &&
      c.?securityContext.?seccompProfile.or(self.spec.?securityContext.?seccompProfile).?type.orValue('')
      == 'Localhost')
  count: 2
- name: node-1 keeps both profiles
  say: node-1 lacks the team's seccomp profile, or would not load the AppArmor profile when it boots.
  onNode:
    node: node-1
    run: &kept grep -rq 'profile {{profile}}' /etc/apparmor.d && grep -rq umount2 /var/lib/kubelet/seccomp
- name: node-2 keeps both profiles
  say: node-2 lacks the team's seccomp profile, or would not load the AppArmor profile when it boots.
  onNode: {node: node-2, run: *kept}
- name: The agent runs where it did
  say: The DaemonSet was deleted, or is kept from some nodes.
  object: "daemonset/{{ns}}/agent"
  matches: {spec: {template: {spec: {nodeSelector: null, affinity: null, nodeName: null}}}}
  brokenBy: |
    kubectl -n {{ns}} patch daemonset agent -p 'spec: {template: {spec: {nodeSelector: {profiles: loaded}}}}'
