keepHealthy:
  cost: 3
  strict: true
  strictNodes: true
  afterRestart: true
  except:
  - configmap/kube-system/kubeadm-config    # may record the new flags for the next upgrade
  - configmap/kube-system/kubelet-config
checks:
- name: The etcd data directory is private
  say: /var/lib/etcd does not belong to etcd:etcd.
  onNode: {node: controlplane, run: "stat -c %U:%G /var/lib/etcd", equals: "etcd:etcd"}
  also:
  - say: The mode of /var/lib/etcd does not give full access to its owner alone.
    onNode: {node: controlplane, run: stat -c %a /var/lib/etcd, equals: "700"}
- name: The API server has no profiling
  say: The API server does not run with profiling turned off.
  object: pod/kube-system/kube-apiserver-controlplane
  # There is no /debug/pprof to try. Of several such flags, the last one counts.
  expr: >-
    (self.spec.containers[0].command + self.spec.containers[0].?args.orValue([]))
      .filter(word, word.matches('^--profiling(=|$)')).join(' ').matches('=(false|False|FALSE|f|F|0)$')
- name: The scheduler has no profiling
  say: The scheduler does not run with profiling turned off.
  onNode:
    node: controlplane
    # A scheduler with a configuration file ignores the flag.
    run: |
      scheduler=/proc/$(pidof -s kube-scheduler)
      file=$(tr '\0' '\n' < $scheduler/cmdline | sed -n 's/^--config=//p')
      if [ -n "$file" ]; then
        yq .enableProfiling $scheduler/root$file
      else
        tr '\0' '\n' < $scheduler/cmdline | grep -E '^--profiling(=|$)'
      fi
    matches: (^|=)(false|False|FALSE|f|F|0)$
- name: The kubelet refuses anonymous requests
  say: The kubelet of {{worker}} does not answer an anonymous request with Unauthorized.
  onNode: {node: "{{worker}}", run: "curl -sk https://localhost:10250/pods", equals: Unauthorized}
- name: The kubelet authorizes requests
  say: The kubelet of {{worker}} does not answer a client that lacks the permission with Forbidden.
  onNode:
    node: "{{worker}}"
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      curl -sk --cert $key --key $key https://localhost:10250/metrics | grep ^Forbidden
- name: The kubelet runs without a read-only port
  say: The kubelet of {{worker}} does not run.
  points: 2
  onNode: {node: "{{worker}}", run: systemctl is-active kubelet}
  also:
  - say: The kubelet of {{worker}} listens on a read-only port.
    onNode: {node: "{{worker}}", run: "! ss -ltnp | grep kubelet | grep -vE ':(10248|10250) '"}
- name: etcd keeps its data
  say: The data of etcd is no longer in /var/lib/etcd.
  onNode: {node: controlplane, run: test -f /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal}
  brokenBy: kubeloop ssh controlplane -- 'cd /var/lib/etcd; mv member /tmp; until test -d member; do sleep 1; done'
