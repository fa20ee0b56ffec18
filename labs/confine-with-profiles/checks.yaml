keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: AppArmor confines the agent on node-1
  say: On node-1, no agent runs under the AppArmor profile, or it can write files.
  points: 2
  onNode:
    node: node-1
    run: &apparmor |
      sandbox=$(crictl pods -q --namespace {{ns}} --label app=agent --state ready | head -n 1)
      crictl exec "$(crictl ps -q --pod "${sandbox:-none}" --name '^agent$')" sh -c '
        grep -q "^{{profile}} (enforce)" /proc/1/attr/current && ! { touch /tmp/.trial && rm /tmp/.trial; }'
- name: AppArmor confines the agent on node-2
  say: On node-2, no agent runs under the AppArmor profile, or it can write files.
  points: 2
  onNode: {node: node-2, run: *apparmor}
- name: seccomp confines the agent on node-1
  say: On node-1, no agent runs with the team's seccomp profile, or its file is gone or has changed.
  points: 2
  onNode:
    node: node-1
    run: &seccomp |
      sandbox=$(crictl pods -q --namespace {{ns}} --label app=agent --state ready | head -n 1)
      id=$(crictl ps -q --pod "${sandbox:-none}" --name '^agent$')
      pod=$(crictl inspect "$id" | jq -r '.status.labels["io.kubernetes.pod.name"]')
      file=$(kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n {{ns}} get pod "$pod" -o json | jq -r '
        .spec | (.containers[0].securityContext.seccompProfile // .securityContext.seccompProfile).localhostProfile')
      case $(readlink -f "/var/lib/kubelet/seccomp/$file") in /tmp/* | /run/* | /dev/*) exit 1 ;; esac
      crictl exec "$id" sh -c 'grep -q "^Seccomp:.2" /proc/1/status && chroot / true 2>&1 | grep -q "not permitted"' &&
        crictl inspect "$id" | jq -e --rawfile file "/var/lib/kubelet/seccomp/$file" '
          .info.runtimeSpec.linux.seccomp | . == ($file | fromjson) and .defaultAction == "SCMP_ACT_ALLOW" and
          all(.syscalls[]; .action == "SCMP_ACT_ERRNO" and (.errnoRet // 1) == 1 and (.args | length) == 0) and
          ([.syscalls[].names[]] | sort) == ["chroot", "mount", "ptrace", "setns", "umount2", "unshare"]'
- name: seccomp confines the agent on node-2
  say: On node-2, no agent runs with the team's seccomp profile, or its file is gone or has changed.
  points: 2
  onNode: {node: node-2, run: *seccomp}
- name: node-1 loads the AppArmor profile at boot
  say: node-1 has not loaded the team's AppArmor rules, or at boot would miss them or fail on an invalid profile.
  onNode:
    node: node-1
    # Comments, spaces and the order of the lines do not count. A reboot empties /tmp and /run.
    run: &at-boot |
      rules() { sed 's/#include/include/; s/#.*//' "$1" | tr -d ' \t' | grep . | sort; }
      loaded=$(rules /sys/kernel/security/apparmor/policy/profiles/{{profile}}.*/raw_data)
      [ "$(echo "$loaded" | grep -v ^profile | tr -d '\n}')" = \
        'deny/**w,file,include<abstractions/base>include<tunables/global>' ] || exit 1
      echo "$loaded" | grep -q '^profile.*(attach_disconnected)' || exit 1
      found=false
      for file in /etc/apparmor.d/*; do
        case $file in *~ | *.orig | *.rej | *.dpkg-*) continue ;; esac
        case $(readlink -f "$file") in /tmp/* | /run/* | /dev/*) continue ;; esac
        [ -f "$file" ] && [ ! -e "/etc/apparmor.d/disable/${file##*/}" ] || continue
        names=$(apparmor_parser -N "$file") || exit 1
        echo "$names" | grep -qx {{profile}} || continue
        [ "$(rules "$file")" = "$loaded" ] && [ ! -e "/etc/apparmor.d/force-complain/${file##*/}" ] || exit 1
        found=true
      done
      $found
- name: node-2 loads the AppArmor profile at boot
  say: node-2 has not loaded the team's AppArmor rules, or at boot would miss them or fail on an invalid profile.
  onNode: {node: node-2, run: *at-boot}
- name: New pods get the profiles too
  say: The DaemonSet is not rolled out, or names no seccomp profile of the node.
  object: "daemonset/{{ns}}/agent"
  rolledOut: true
  matches: {status: {desiredNumberScheduled: {$gte: 2}}}
  expr: >-
    [self.spec.template.spec].all(pod, pod.containers[0].?securityContext.?seccompProfile
      .or(pod.?securityContext.?seccompProfile).?localhostProfile.hasValue())
- name: Only security settings have changed
  say: The DaemonSet was deleted, or changed outside its security contexts and annotations.
  untouched:
    object: "daemonset/{{ns}}/agent"
    allow:
    - spec.template.metadata.annotations
    - spec.template.spec.securityContext
    - spec.template.spec.containers.0.securityContext
  brokenBy: |
    kubectl -n {{ns}} patch daemonset agent -p 'spec: {template: {spec: {nodeSelector: {profiles: loaded}}}}'
