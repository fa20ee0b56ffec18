keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: Both agents run with a profile
  say: At least one node has no ready agent with a seccomp profile from that node.
  objects: pods
  namespace: "{{ns}}"
  selector: app=agent
  condition: Ready
  expr: >-
    self.spec.containers.all(c, !c.?securityContext.?privileged.orValue(false) &&
      c.?securityContext.?seccompProfile.or(self.spec.?securityContext.?seccompProfile).?type.orValue('')
      == 'Localhost')
  count: 2
- name: The agent works under its profile
  say: The agent has no seccomp filter, or cannot read its plugins or write its report.
  exec-in:
    namespace: "{{ns}}"
    selector: app=agent
    command: [sh, -c, "grep -q '^Seccomp:.2' /proc/1/status && test -f /tmp/report && cat /plugins/* > /dev/null"]
# The code 0x7ffc0000 means that the call was logged and allowed.
- name: node-1 records the agent's calls
  say: The log of node-1 lacks a call of its agent, or the profile is wrong or differs from its file.
  points: 2
  onNode:
    node: node-1
    run: &recorded |
      has() { grep -q "syscall=$1 .*code=0x7ffc0000" /var/log/syslog; }
      has 90 && { [ "$HOSTNAME" != {{node}} ] || has 161; } || exit 1
      # To try mount and setns would put false evidence into the log, so the agent's profile is read too.
      sandbox=$(crictl pods -q --namespace {{ns}} --label app=agent --state ready | head -n 1)
      agent=$(crictl ps -q --pod "${sandbox:-none}" --name '^agent$')
      pod=$(crictl inspect "$agent" | jq -r '.status.labels["io.kubernetes.pod.name"]')
      file=$(kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n {{ns}} get pod "$pod" -o json |
        jq -r '.spec | (.containers[0].securityContext.seccompProfile // .securityContext.seccompProfile).localhostProfile')
      case $(readlink -f "/var/lib/kubelet/seccomp/$file") in /tmp/* | /run/* | /dev/*) exit 1 ;; esac
      crictl inspect "$agent" | jq -e --rawfile file "/var/lib/kubelet/seccomp/$file" '
        .info.runtimeSpec.linux.seccomp | ["chmod", "chroot", "mount", "setns"] as $calls |
        [.syscalls[]? | select(.action == "SCMP_ACT_LOG" and (.args // []) == []) | .names[]] as $logged |
        [.syscalls[]? | select(.action == "SCMP_ACT_ALLOW") | .names[]] as $silent |
        . == ($file | fromjson) and [.defaultAction, .syscalls[]?.action] - ["SCMP_ACT_ALLOW", "SCMP_ACT_LOG"] == [] and
        ($calls - $logged == [] or .defaultAction == "SCMP_ACT_LOG") and $silent - $calls == $silent'
- name: node-2 records the agent's calls
  say: The log of node-2 lacks a call of its agent, or the profile is wrong or differs from its file.
  points: 2
  onNode: {node: node-2, run: *recorded}
- name: The node is known
  say: node.txt does not name the node on which the call is made.
  points: 2
  answer: {file: node.txt, matches: "^(node/)?{{node}}$"}
- name: The call is known
  say: call.txt does not name the system call.
  points: 2
  answer: {file: call.txt, matches: "^chroot ?(\\((2|161)?\\))?$"}
- name: The plugins are in place
  say: The directory /opt/agent was changed, or a file in it was added, changed or removed.
  onNode:
    node: node-1
    run: |
      for node in node-1 node-2; do
        ssh $node 'cd /opt/agent; { ls -A; sha256sum *; stat -c "%a %u %g" . *; } | cmp -s - /var/lib/misc/plugins' ||
          exit 1
      done
  brokenBy: kubeloop ssh {{node}} -- rm /opt/agent/{{plugin}}
- name: Only security contexts have changed
  say: The DaemonSet was deleted, or changed outside its security contexts.
  untouched:
    object: "daemonset/{{ns}}/agent"
    allow: [spec.template.spec.securityContext, spec.template.spec.containers.0.securityContext]
  brokenBy: kubectl -n {{ns}} set image daemonset/agent agent=alpine:3.20
