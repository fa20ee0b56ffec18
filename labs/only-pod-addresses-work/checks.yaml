keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  except: [configmap/kube-system/kube-proxy]
checks:
- name: The Service answers from every node
  say: At least one pod of the DaemonSet client does not reach the Service web.
  reaches: {selector: app=client, namespace: {{ns}}, to: "web:80"}
- name: The repair lasts
  say: What was broken does not run on every node, or its next pod would fail again.
  compare:
    with:
      proxy: {object: daemonset/kube-system/kube-proxy}
      maps: {objects: configmaps, namespace: kube-system}
      oldFiles: {object: configmap/kube-system/kube-proxy, atStart: true}
      accounts: {objects: serviceaccounts, namespace: kube-system}
    # Both files must reach the container with their old settings, from any ConfigMap and key.
    expr: >-
      proxy.status.observedGeneration == proxy.metadata.generation &&
      proxy.status.numberReady == 3 && proxy.status.updatedNumberScheduled == 3 &&
      accounts.exists(account, account.metadata.name == proxy.spec.template.spec.serviceAccountName) &&
      [proxy.spec.template.spec.containers[0]].all(c, {
        'config.conf': (c.?command.orValue([]) + c.?args.orValue([])).join(' ')
          .findAll('--config[= ][^ ]+').reverse()[0].substring(9),
        'kubeconfig.conf': '/var/lib/kube-proxy/kubeconfig.conf'
      }.all(name, path, c.volumeMounts.exists(mount, proxy.spec.template.spec.volumes.exists(v,
        v.name == mount.name && has(v.configMap) && maps.exists(m, m.metadata.name == v.configMap.name &&
          v.configMap.?items.orValue([]).all(item, item.key in m.data) &&
          m.data.exists(key, text,
            (has(v.configMap.items) ? v.configMap.items.filter(i, i.key == key).map(i, i.path) : [key]).exists(file,
              has(mount.subPath) ? mount.subPath == file && mount.mountPath == path
                : (mount.mountPath + '/' + file).replace('//', '/') == path) &&
            [text, oldFiles.data[name]].map(t, t.split('\n').map(line, line.split('#')[0].trim())
              .filter(line, line.contains(':')).sort()).distinct().size() == 1))))))
- name: No pod bypasses DNS
  say: A pod has an address for a Service in its /etc/hosts, or asks another name server.
  onNode:
    node: controlplane
    run: |
      k() { kubectl --kubeconfig /etc/kubernetes/admin.conf -n {{ns}} "$@"; }
      ! for pod in $(k get pods -l app=client -o name); do k exec $pod -- cat /etc/hosts /etc/resolv.conf; done |
        grep -vx 'nameserver 10.96.0.10' | grep -E '^[^#]*[[:space:]]web([.[:space:]]|$)|^nameserver'
  brokenBy: kubectl -n {{ns}} exec daemonset/client -- sh -c 'echo 10.244.0.99 web >> /etc/hosts'
- name: The other settings are kept
  say: A setting in kube-system that was not at fault was changed or removed.
  compare:
    with:
      proxy: {object: daemonset/kube-system/kube-proxy}
      before: {object: daemonset/kube-system/kube-proxy, atStart: true}
      files: {object: configmap/kube-system/kube-proxy}
      oldFiles: {object: configmap/kube-system/kube-proxy, atStart: true}
    # A file may get another name, and further lines. Of the flags, only --config and --v may change.
    expr: >-
      oldFiles.data.all(name, old, files.data.exists(key, text,
        sets.contains(text.split('\n').map(line, line.trim()) + [''], old.split('\n').map(line, line.trim())))) &&
      before.spec.all(field, old, field == 'template' || proxy.spec[field] == old) &&
      [proxy.spec.template.spec].all(pod, size(pod) == size(before.spec.template.spec) &&
        before.spec.template.spec.all(field, old, field in ['containers', 'volumes'] || pod[field] == old) &&
        size(pod.containers) == 1 &&
        before.spec.template.spec.volumes.all(v, has(v.configMap) || v in pod.volumes) &&
        before.spec.template.spec.containers[0].volumeMounts.all(mount,
          mount.name == 'kube-proxy' || mount in pod.containers[0].volumeMounts) &&
        before.spec.template.spec.containers[0].all(field, old,
          field in ['command', 'volumeMounts'] || pod.containers[0][field] == old)) &&
      [proxy.spec.template.spec.containers[0]].all(c,
        [(c.?command.orValue([]) + c.?args.orValue([]) + ['']).join(' ').replace('=', ' ')].all(line,
          line.findAll('--[a-z-]+').all(flag, flag in ['--config', '--hostname-override', '--v']) &&
          size(line.findAll('--hostname-override [^ ]*').distinct()) == 1 &&
          before.spec.template.spec.containers[0].command.all(flag, !flag.startsWith('--') ||
            line.contains(flag.startsWith('--config=') ? '--config ' : flag.replace('=', ' ') + ' '))))
  brokenBy: |
    kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {hostNetwork: false}}}'
- name: Later Services will work too
  say: A component of the cluster may no longer watch Services and their endpoints.
  can: {serviceAccount: kube-system/kube-proxy, verb: [list, watch], resource: [services, endpointslices]}
  brokenBy: kubectl delete clusterrolebinding kubeadm:node-proxier
- name: The DaemonSets in {{ns}} are unchanged
  say: One of the DaemonSets in {{ns}} was changed or deleted.
  untouched: {objects: daemonsets, namespace: {{ns}}}
  brokenBy: kubectl -n {{ns}} set image daemonset client client=busybox:1.37
- name: The Services are unchanged
  say: A Service was changed or deleted, although none was at fault.
  untouched: {objects: services, namespace: "*"}
  brokenBy: kubectl -n {{ns}} delete service web
- name: Nothing stands in for what is broken
  say: A substitute runs beside the component that is broken.
  objects: pods
  namespace: "*"
  # A pod without an owner that is not ready is only a leftover from debugging.
  expr: >-
    self.spec.containers.exists(c, c.?command.orValue([]).exists(word, word.endsWith('kube-proxy')) ||
      c.image.contains('http-echo') && '%s'.format([self.spec]).matches('hostNetwork|hostPort')) &&
    (self.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True') ||
      has(self.metadata.ownerReferences) && !has(self.metadata.deletionTimestamp)) &&
    !(self.metadata['namespace'] == 'kube-system' &&
      self.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'DaemonSet' && o.name == 'kube-proxy'))
  count: 0
  brokenBy: |
    kubectl -n kube-system get daemonset kube-proxy -o yaml |
      sed -e 's/^  name: kube-proxy/  name: copy/' -e 's/k8s-app: kube-proxy/k8s-app: copy/' | kubectl create -f -
- name: The Deployments are unchanged
  say: A Deployment was changed or deleted, although none was at fault.
  untouched: {objects: deployments, namespace: "*"}
  brokenBy: kubectl -n kube-system scale deployment coredns --replicas=3
- name: The nodes are unchanged
  say: The labels or taints of a node were changed, although none was at fault.
  untouched: {objects: nodes}
  brokenBy: kubectl taint node node-2 suspect=yes:PreferNoSchedule
- name: No Service is a workaround
  say: A headless Service or a node port in {{ns}} stands in for the Service web.
  objects: services
  namespace: {{ns}}
  expr: self.spec.type != 'ClusterIP' || self.spec.clusterIP == 'None'
  count: 0
  brokenBy: kubectl -n {{ns}} expose deployment web --name=direct --cluster-ip=None
- name: Other clients are not locked out
  say: A NetworkPolicy limits traffic that was allowed before.
  objects: networkpolicies
  namespace: "*"
  expr: self.spec.policyTypes.exists(way, !self.spec[?way.lowerAscii()].orValue([]).exists(rule, size(rule) == 0))
  count: 0
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"},
      "spec": {"podSelector": {}}}' | kubectl -n {{ns}} create -f -
- name: The RoleBindings are unchanged
  say: A RoleBinding was added, changed or deleted, although permissions were not at fault.
  untouched: {objects: rolebindings, namespace: "*", additions: false}
  brokenBy: kubectl -n kube-system create rolebinding more --clusterrole=edit --serviceaccount=kube-system:kube-proxy
- name: The cluster's other DaemonSets are unchanged
  say: A DaemonSet in kube-system that was not at fault was changed or deleted.
  untouched: {objects: daemonsets, namespace: kube-system, except: [kube-proxy]}
  brokenBy: kubectl -n kube-system set env daemonset network-plugin MTU=1400
- name: The ClusterRoleBindings are unchanged
  say: A ClusterRoleBinding was added, changed or deleted, although permissions were not at fault.
  untouched: {objects: clusterrolebindings, additions: false}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=view --serviceaccount=kube-system:kube-proxy
- name: The nodes keep their files
  say: A file on a node was added, changed or deleted, although none was at fault.
  untouched: {filesOn: [controlplane, node-1, node-2]}
  brokenBy: kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--cluster-dns=8.8.8.8 > /etc/default/kubelet'
