keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The setting may also be stored there, so that an upgrade keeps it.
  except: [configmap/kube-system/kubelet-config]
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
  say: The kubelet does not give the default profile to new containers, or has not loaded its present configuration.
  onNode:
    node: controlplane
    run: |
      kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/node-1/proxy/configz |
        jq -e .kubeletconfig.seccompDefault && ssh node-1 kubeloop-next-start kubelet
- name: The profile blocks nothing else
  say: >-
    The profile of {{app}}, as loaded or in its file, does more or less than fail the three calls and their variants,
    or a reboot would delete the file.
  onNode:
    node: node-1
    run: |
      fits() {
        jq -e '(.defaultAction == "SCMP_ACT_ALLOW" or .defaultAction == "SCMP_ACT_LOG") and
          ["chmod", "chown", "symlink"] - [.syscalls[] |
            select(.action == "SCMP_ACT_ERRNO" and .errnoRet != 0 and (.args // []) == []) | .names[]] == [] and
          all(.syscalls[] | select(.action != "SCMP_ACT_ALLOW" and .action != "SCMP_ACT_LOG");
            .action == "SCMP_ACT_ERRNO" and .errnoRet != 0 and
            all(.names[]; test("chmod|chown|symlink")))' | grep true
      }
      id=$(crictl ps | grep ' {{app}}-' | cut -d ' ' -f 1 | head -n 1)
      pod=$(crictl inspect "$id" | jq -r '.status.labels["io.kubernetes.pod.name"]')
      file=$(kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n {{ns}} get pod "$pod" -o json | jq -r '
        .spec | (.containers[0].securityContext.seccompProfile // .securityContext.seccompProfile).localhostProfile')
      case $(readlink -f "/var/lib/kubelet/seccomp/$file") in /tmp/* | /run/* | /dev/*) exit 1 ;; esac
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
- name: Only security contexts have changed
  say: The Deployment {{app}} was deleted, or changed outside its security contexts.
  untouched:
    object: "deployment/{{ns}}/{{app}}"
    allow: [spec.template.spec.securityContext, spec.template.spec.containers.0.securityContext]
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} main=alpine:3.20
- name: The kubelet keeps its other settings
  say: Another setting of the kubelet of node-1 was added, changed or removed.
  onNode:
    node: controlplane
    # Both kubelets begin with the same settings. One that does not respond fails other checks.
    run: |
      settings() {
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/$1/proxy/configz |
          jq -cS '.kubeletconfig | del(.seccompDefault, .featureGates.SeccompDefault) |
            with_entries(select(.value | IN((null, false, 0, "", {}, [])) | not))'
      }
      own=$(settings node-1) usual=$(settings controlplane)
      [ -z "$own" ] || [ -z "$usual" ] || [ "$own" = "$usual" ]
  brokenBy: |
    kubeloop ssh node-1 -- 'sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The control-plane node keeps its files
  say: A file on controlplane was added, changed or deleted.
  untouched: {filesOn: [controlplane]}
  brokenBy: kubeloop ssh controlplane -- 'echo KUBELET_EXTRA_ARGS=--seccomp-default > /etc/default/kubelet'
- name: The stored configuration keeps its other settings
  say: The ConfigMap kubelet-config has lost or gained another setting, as the kubelets would at the next upgrade.
  compare:
    with:
      stored: {object: configmap/kube-system/kubelet-config}
      before: {object: configmap/kube-system/kubelet-config, atStart: true}
    expr: >-
      [[stored, before].map(m, m.data.kubelet.replace('"', '').split('\n').map(line, line.split('#')[0].trim()))
      ].all(lines, sets.contains(lines[0] + [''], lines[1]) &&
        lines[0].all(line, line in lines[1] || line.matches('^$|^[sS]eccompDefault:|^featureGates:')))
  brokenBy: kubectl -n kube-system delete configmap kubelet-config
- name: The kubelet keeps its flags
  say: The kubelet of node-1 has lost or gained a flag that the task does not concern.
  # Both kubelets begin with these flags. One that does not run fails other checks.
  onNode:
    node: controlplane
    run: |
      own=$(ssh node-1 pgrep -a kubelet) || exit 0
      flags() { grep -oE -e ' --[a-z-]+' | grep -vE 'seccomp-default|config-dir|feature-gates' | sort -u; }
      [ "$(echo "$own" | flags)" = "$(pgrep -a kubelet | flags)" ]
  brokenBy: kubeloop ssh node-1 -- 'rm /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'
