keepHealthy: {afterRestart: true}
checks:
- name: The three calls fail
  say: In {{app}}, chmod, chown and symlink do not all fail with an error.
  points: 3
  exec-in:
    namespace: "{{ns}}"
    selector: app={{app}}
    command:
    - sh
    - -c
    - |
      trial=$(mktemp -d) && cd $trial && touch file || exit 1
      chmod 600 file; echo -n "$? "; chown $(id -u) file; echo -n "$? "; ln -s file link; echo $?
      rm -r $trial
    stdout: {equals: 1 1 1}
- name: Other calls work under the profile
  say: "{{app}} has no seccomp filter, or the filter also blocks other calls for files or sockets."
  points: 2
  exec-in:
    namespace: "{{ns}}"
    selector: app={{app}}
    command:
    - sh
    - -ec
    - |
      grep -q '^Seccomp:.2' /proc/1/status
      trial=$(mktemp -d); cd $trial; mkdir in; touch in/a; mv in/a in/b; ln in/b in/c; uname
      mkdir out; rmdir out; mkfifo pipe; rm -r $trial
      if nc -zv 127.0.0.1 1 2>&1 | grep -E 'not permitted|denied|not implemented'; then exit 1; fi
- name: The default profile is in effect
  say: The running pod of legacy has no seccomp filter.
  points: 3
  exec-in:
    namespace: "{{ns}}"
    selector: app=worker
    command: [cat, /proc/1/status]
    stdout: {matches: 'Seccomp:\s+2'}
- name: Later containers get the default profile too
  say: The kubelet's configuration does not give the default profile to new containers.
  onNode:
    node: node-1
    # The last setting wins: the file, its drop-ins, and then the flags.
    run: |
      flags=$({ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } | grep -v '^ *#')
      flag() { echo "$flags" | grep -oE -e "--$1[= ][^ \"']+" | tail -n 1 | sed "s/^--$1.//"; }
      yq . "$(flag config)" > /dev/null || exit 1
      {
        cat "$(flag config)" "$(flag config-dir)"/*.conf | sed 's/#.*//' | grep -oE 'seccompDefault"?: *[A-Za-z]+'
        echo "$flags" | grep -oE -e '--seccomp-default(=[A-Za-z0-9]+)?'
      } | tail -n 1 | grep -iE '(-default|[=: ](true|t|1|yes|on))$'
- name: The profile blocks nothing else
  say: The profile of {{app}}, as loaded or in its file, does more or less than fail the three calls and their variants.
  onNode:
    node: node-1
    run: |
      fits() {
        jq -e '(.defaultAction == "SCMP_ACT_ALLOW" or .defaultAction == "SCMP_ACT_LOG") and
          ["chmod", "chown", "symlink"] - [.syscalls[] | select(.action == "SCMP_ACT_ERRNO") | .names[]] == [] and
          all(.syscalls[] | select(.action != "SCMP_ACT_ALLOW" and .action != "SCMP_ACT_LOG");
            .action == "SCMP_ACT_ERRNO" and all(.names[]; test("chmod|chown|symlink")))' | grep true
      }
      id=$(crictl ps | grep ' {{app}}-' | cut -d ' ' -f 1 | head -n 1)
      pod=$(crictl inspect "$id" | jq -r '.status.labels["io.kubernetes.pod.name"]')
      file=$(kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n {{ns}} get pod "$pod" -o json | jq -r '
        .spec | (.containers[0].securityContext.seccompProfile // .securityContext.seccompProfile).localhostProfile')
      fits < "/var/lib/kubelet/seccomp/$file" && crictl inspect "$id" | jq .info.runtimeSpec.linux.seccomp | fits
- name: Later pods get the profile too
  say: The Deployment {{app}} is not rolled out with a seccomp profile of the node.
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  expr: >-
    [self.spec.template.spec].all(pod, pod.containers.all(c,
      c.?securityContext.?seccompProfile.or(pod.?securityContext.?seccompProfile).?localhostProfile.hasValue()))
- name: The vendor's manifest is unchanged
  say: The Deployment legacy was changed or deleted.
  untouched: {object: "deployment/{{ns}}/legacy"}
  brokenBy: kubectl -n {{ns}} set image deployment/legacy main=alpine:3.20
