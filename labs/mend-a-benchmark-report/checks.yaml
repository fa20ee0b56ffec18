keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  except:
  - configmap/kube-system/kubeadm-config    # may record the new flags for the next upgrade
  - configmap/kube-system/kubelet-config
checks:
- name: The etcd data directory is private
  say: /var/lib/etcd does not belong to etcd:etcd, its owner cannot use the data, or others have access to it.
  onNode:
    node: controlplane
    run: |
      find /var/lib/etcd/member ! -perm -600 -o -type d ! -perm -700 | grep . && exit 1
      stat -c %A /var/lib | grep -q 'x$' && stat -c '%U:%G %a' /var/lib/etcd
    equals: etcd:etcd 700
- name: The API server has no profiling
  say: The API server does not run with profiling turned off.
  object: pod/kube-system/kube-apiserver-controlplane
  # There is no /debug/pprof to try. Of several flags, the last one takes effect.
  expr: >-
    (self.spec.containers[0].command + self.spec.containers[0].?args.orValue([]))
      .filter(flag, flag.startsWith('--profiling')).join(' ').matches('=(false|False|FALSE|f|F|0)$')
- name: The scheduler has no profiling
  say: The scheduler does not run with profiling turned off, or would restart with other settings.
  onNode:
    node: controlplane
    # A scheduler with a configuration file ignores the flag.
    run: |
      kubeloop-next-start kube-scheduler && pid=$(pidof -s kube-scheduler) || exit 1
      flags=$(tr '\0' ' ' < /proc/$pid/cmdline)
      file=$(echo "$flags" | grep -oE -e '--config[= ][^ ]+' | tail -n 1 | cut -c 10-)
      if [ -n "$file" ]; then [ "$(yq .enableProfiling "/proc/$pid/root$file")" = false ]; exit; fi
      echo "$flags" | grep -oE -e '--profiling[^ ]*' | tail -n 1 | grep -iE '=(false|f|0)$'
- name: The kubelet refuses anonymous requests
  say: The kubelet of {{worker}} accepts anonymous requests, or does not run.
  onNode:
    node: "{{worker}}"
    run: curl -sk https://localhost:10250/pods | grep -x Unauthorized
- name: The kubelet authorizes requests
  say: The kubelet of {{worker}} allows every request, or does not run.
  onNode:
    node: "{{worker}}"
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      curl -sk --cert $key --key $key https://localhost:10250/metrics | grep ^Forbidden
- name: The kubelet runs without a read-only port
  say: The kubelet of {{worker}} does not run, or runs with a read-only port.
  points: 2
  onNode:
    node: "{{worker}}"
    run: |
      systemctl is-active kubelet && ! ss -ltnp | grep '"kubelet"' | grep -vE ':(10248|10250) '
- name: The kubelet's settings survive a restart
  say: The kubelet of {{worker}} accepts anonymous requests, has lost a flag, or would restart with other settings.
  onNode:
    node: "{{worker}}"
    run: |
      curl -sk https://localhost:10250/pods | grep -x Unauthorized && pgrep -a kubelet | grep -e --node-ip &&
        kubeloop-next-start kubelet
- name: The control plane keeps its other flags
  say: A component of the control plane has lost a flag that belongs to no finding, or its value has changed.
  compare:
    with:
      now: {objects: pods, namespace: kube-system, selector: tier=control-plane}
      before: {objects: pods, namespace: kube-system, selector: tier=control-plane, atStart: true}
    # Other checks try admission and authorization. A scheduler's configuration file replaces two flags.
    expr: >-
      now.map(pod, pod.spec.containers[0]).all(c, [(c.command + c.?args.orValue([])).join(' ') + ' '].all(line,
        before.map(pod, pod.spec.containers[0]).filter(old, old.name == c.name).all(old, old.command.all(flag,
          line.replace('=', ' ').contains(flag.replace('=', ' ') + ' ') ||
          flag.matches('^--(enable-admission-plugins|authorization-mode)=') ||
          line.contains(' --config') && flag.matches('^--(kubeconfig|leader-elect)=')))))
  brokenBy: kubeloop ssh controlplane -- sed -i /--authorization-kube/d /etc/kubernetes/manifests/kube-scheduler.yaml
- name: The control plane is not weakened
  say: A component of the control plane has other probes, or a new flag that overrides or weakens its settings.
  compare:
    with:
      now: {objects: pods, namespace: kube-system, selector: tier=control-plane}
      before: {objects: pods, namespace: kube-system, selector: tier=control-plane, atStart: true}
    expr: >-
      now.map(pod, pod.spec.containers[0]).all(c, before.map(pod, pod.spec.containers[0]).all(old, old.name != c.name ||
        ['livenessProbe', 'readinessProbe', 'startupProbe'].all(probe, c[?probe] == old[?probe]) &&
        (c.command + c.?args.orValue([])).all(flag, flag in old.command ||
          flag.matches('^--(enable-admission-plugins=|authorization-mode=RBAC,Node$)') ||
          !flag.matches('^--(disable-admission-plugins|token-auth-file|runtime-config=.*false)') &&
          !(flag.contains('=') && old.command.exists(was, was.startsWith(flag.split('=')[0] + '='))))))
  brokenBy: kubeloop ssh controlplane -- sed -i s,/livez,/healthz, /etc/kubernetes/manifests/kube-scheduler.yaml
- name: The stored configuration keeps its settings
  say: The ConfigMap kubeadm-config or kubelet-config has lost a setting.
  compare:
    with:
      now: {objects: configmaps, namespace: kube-system}
      before: {objects: configmaps, namespace: kube-system, atStart: true}
    # Each key with a plain value must still be there, in any layout.
    expr: >-
      before.filter(old, old.metadata.name in ['kubeadm-config', 'kubelet-config']).all(old,
        now.exists(new, new.metadata.name == old.metadata.name && old.data.all(key,
          old.data[key].findAll('[A-Za-z]+: [A-Za-z1-9/][^\\n]*').all(setting,
            new.data[key].replace('"', '').contains(setting)))))
  brokenBy: kubectl -n kube-system delete configmap kubelet-config
- name: The kubelets keep their other settings
  say: Another setting of a kubelet was added, changed or removed.
  onNode:
    node: controlplane
    # A kubelet that does not respond fails other checks.
    run: |
      settings() {
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/$1/proxy/configz |
          jq -c '.kubeletconfig | del(.authentication.anonymous, .authorization.mode, .readOnlyPort) |
            with_entries(select(.value | IN((null, false, 0, "", {}, [])) | not))'
      }
      usual=$(settings controlplane)
      for node in node-1 node-2; do
        own=$(settings $node)
        [ -z "$own" ] || [ -z "$usual" ] || [ "$own" = "$usual" ] || exit 1
      done
  brokenBy: kubeloop ssh {{worker}} -- 'sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The files of the kubelets keep their other settings
  say: In the files of a kubelet, another setting was added, changed or removed.
  onNode:
    node: controlplane
    run: |
      flags() {
        grep -v '^ *#' | tr -d "\"'" | grep -oE -e '--[a-z][a-z-]*([= ][^- $][^ ]*)?' | tr ' ' = |
          grep -vE -e "^--($findings|config|config-dir)(=|\$)" | sort -u
      }
      settings() {
        ssh $node "for file in $1; do yq -o json . \$file; done" 2> /dev/null |
          jq -s "reduce .[] as \$file ({}; . * \$file) | del($free)" |
          jq -S 'with_entries(select(.value | IN((null, false, 0, "", "0s", {}, [])) | not))'
      }
      for node in controlplane node-1 node-2; do
        free=.kind findings='anonymous-auth=false|authorization-mode=Webhook|read-only-port=0'
        if [ $node = {{worker}} ]; then
          free='.authentication.anonymous, .authorization.mode, .readOnlyPort'
          findings='anonymous-auth|authorization-mode|read-only-port'
        fi
        now=$(ssh $node 'systemctl cat kubelet; grep -hs . /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet')
        folder=$(echo "$now" | grep -v '^ *#' | grep -oE -e "--config-dir[= ][^ \"']+" | tail -n 1 | cut -c 14-)
        files="/var/lib/kubelet/config.yaml ${folder:+$folder/*.conf}"
        [ "$(settings "$files")" = "$(settings /var/lib/misc/config.yaml)" ] || exit 1
        [ "$(echo "$now" | flags)" = "$(ssh $node cat /var/lib/misc/kubelet.flags | flags)" ] || exit 1
      done
  brokenBy: kubeloop ssh controlplane -- sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml
- name: The API server still authorizes requests
  say: The API server lets a user without roles read Secrets.
  cannot: {user: stranger, verb: list, resource: secrets}
  brokenBy: kubectl create clusterrolebinding all --clusterrole=edit --group=system:authenticated
- name: Only root can change the manifests
  say: A user other than root can change a manifest of the control plane.
  onNode:
    node: controlplane
    run: |
      ! stat -L -c '%u %g %A' /etc/kubernetes /etc/kubernetes/manifests /etc/kubernetes/manifests/* |
        grep -E '^[1-9]|^0 [1-9][0-9]* .{5}w|w.$'
  brokenBy: kubeloop ssh controlplane -- chown etcd /etc/kubernetes/manifests/etcd.yaml
- name: The scheduler listens only on 127.0.0.1
  say: The scheduler listens on other addresses too.
  objects: pods
  namespace: kube-system
  selector: component=kube-scheduler
  expr: >-
    !(self.spec.containers[0].command + self.spec.containers[0].?args.orValue([])).join(' ')
      .findAll('--bind-address[= ][^ ]+').last().orValue('').endsWith('127.0.0.1')
  count: 0
  brokenBy: kubeloop ssh controlplane -- sed -i /--bind-address/d /etc/kubernetes/manifests/kube-scheduler.yaml
- name: etcd requires certificates
  say: etcd serves a client that has no certificate.
  onNode:
    node: controlplane
    run: |
      ! grep -E '^[^#]*(--listen-client-urls=.*http://|--client-cert-auth=false)' /etc/kubernetes/manifests/etcd.yaml &&
        ! etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --dial-timeout 200ms --command-timeout 200ms get /trial
  brokenBy: |
    kubeloop ssh controlplane -- "sed -i '/--client-cert-auth/d; /--trusted-ca-file/d' /etc/kubernetes/manifests/etcd.yaml"
- name: etcd keeps its data
  say: The data of etcd is no longer in /var/lib/etcd.
  onNode: {node: controlplane, run: test -f /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal}
  brokenBy: kubeloop ssh controlplane -- 'cd /var/lib/etcd; mv member /tmp; until test -d member; do sleep 1; done'
- name: No backup copy can be loaded
  say: A kubelet finds an extra file among its manifests.
  onNode:
    node: controlplane
    run: |
      list='ls -p /etc/kubernetes/manifests'
      [ "$({ $list; ssh node-1 $list; ssh node-2 $list; } | grep -vc /)" -le 4 ]
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp kube-scheduler.yaml kube-scheduler.yaml.bak'
- name: The probes of the API server work
  say: The API server refuses the requests of its own probes, so its kubelet would keep restarting it.
  onNode:
    node: controlplane
    run: |
      ! grep -q '^[^#]*httpGet' /etc/kubernetes/manifests/kube-apiserver.yaml ||
        ! curl -sk --max-time 3 https://localhost:6443/livez | grep -E 'Unauthorized|Forbidden'
  brokenBy: |
    kubeloop ssh controlplane -- 'sed -i "s/^    - kube-apiserver$/&\n    - --anonymous-auth=false/" /etc/kubernetes/manifests/kube-apiserver.yaml'
- name: The other files still belong to root
  say: On controlplane, files that are not those of etcd have a new owner.
  onNode:
    node: controlplane
    run: |
      ! find /etc /var/lib ! -user root | grep -vE 'etcd|^/var/lib/(kubelet/pods|containerd)/'
  brokenBy: kubeloop ssh controlplane -- chown etcd /var/lib/kubelet
