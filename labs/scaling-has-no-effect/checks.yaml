keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of the node breaks it.
  except: [pod/kube-system/kube-controller-manager-controlplane]
checks:
- name: All {{replicas}} replicas are ready
  say: The Deployment {{app}} does not have {{replicas}} ready pods.
  points: 3
  object: deployment/{{ns}}/{{app}}
  matches: {status: {replicas: {{replicas}}, availableReplicas: {{replicas}}}}
- name: The control plane is healthy again
  say: A control plane component does not run, or does only a part of its work.
  points: 2
  object: pod/kube-system/kube-controller-manager-controlplane
  condition: Ready
  expr: >-
    (self.spec.containers[0].command + self.spec.containers[0].?args.orValue([])).all(word,
      !word.startsWith('--controllers=') || word.contains('*') && !word.matches('[=,]-'))
- name: The control plane has its other flags
  say: The controller manager does not run, or a control plane component has lost a flag or its value.
  compare:
    with:
      before: {objects: pods, namespace: kube-system, selector: tier=control-plane, atStart: true}
      now: {objects: pods, namespace: kube-system, selector: tier=control-plane}
    # The last value of a flag wins. A kubeconfig may be mounted at another path.
    expr: >-
      size(before) > 0 && before.all(old, now.exists(pod, pod.metadata.name == old.metadata.name &&
        (!pod.metadata.name.contains('controller-manager') || pod.status.containerStatuses[0].ready) &&
        [(pod.spec.containers[0].command + pod.spec.containers[0].?args.orValue([]) + ['']).join('=')].all(line,
          old.spec.containers[0].command.all(flag, [flag.split('=')[0] + '='].all(name,
            line.contains(name) &&
            line.substring(line.lastIndexOf(name))
              .startsWith(name.endsWith('kubeconfig=') ? name + '/' : flag + '='))))))
# keepHealthy does not cover this pod.
- name: The repaired component is not weakened
  say: A component does not run, or has another mount, image, request, probe, priority or privilege.
  compare:
    with:
      before: {object: pod/kube-system/kube-controller-manager-controlplane, atStart: true}
      now: {object: pod/kube-system/kube-controller-manager-controlplane}
    expr: >-
      now.status.containerStatuses[0].ready && !now.spec.?hostPID.orValue(false) && !now.spec.?hostIPC.orValue(false) &&
      ['hostNetwork', 'priorityClassName'].all(key, now.spec[?key] == before.spec[?key]) &&
      before.spec.volumes.all(had, had.name == 'kubeconfig' ||
        now.spec.volumes.exists(v, v.?hostPath.?path == had.?hostPath.?path)) &&
      [now.spec.containers[0]].all(c,
        ['image', 'resources', 'livenessProbe', 'startupProbe'].all(key, c[?key] == before.spec.containers[0][?key]) &&
        before.spec.containers[0].volumeMounts.all(had,
          had.name == 'kubeconfig' && c.volumeMounts.all(m, m.mountPath != had.mountPath) ||
          c.volumeMounts.exists(m, m.mountPath == had.mountPath && m.?readOnly == had.?readOnly)) &&
        !c.?securityContext.?privileged.orValue(false) && c.?securityContext.?capabilities.?add.orValue([]) == [] &&
        c.?securityContext.?seccompProfile.or(now.spec.?securityContext.?seccompProfile) ==
          before.spec.?securityContext.?seccompProfile)
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed or deleted.
  untouched: {object: deployment/{{ns}}/{{app}}, allow: [spec.replicas]}
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
- name: The repair survives a restart
  say: The controller manager does not run, or has not loaded its present files.
  onNode: {node: controlplane, run: kubeloop-next-start kube-controller-manager}
- name: The other components keep their files
  say: A file that does not belong to the broken component was added, changed or deleted, or a second manifest was left.
  untouched:
    filesOn: [controlplane, node-1]
    allow:
    - /etc/kubernetes/manifests/kube-controller-manager.yaml
    - /etc/kubernetes/controller-manager.conf
    - /etc/kubernetes/{{typo}}
    - /etc/kubernetes/pki/controller-manager.conf
    - /etc/kubernetes/pki/{{typo}}
  brokenBy: kubeloop ssh controlplane -- rm /etc/kubernetes/scheduler.conf
- name: No component mounts the administrator's key
  say: A manifest of the control plane mounts the administrator's credentials, or a copy of them.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes
      keys=$(sed -n 's/.*client-key-data: //p' admin.conf super-admin.conf)
      mounted() { for file in manifests/*; do yq '.spec.volumes[].hostPath.path' $file; done; }
      for path in $(mounted | grep ^/ | sort -u); do
        for key in $keys; do
          if grep -rqsF "$key" "$path"; then exit 1; fi
        done
      done
  brokenBy: kubeloop ssh controlplane -- cp /etc/kubernetes/admin.conf /etc/kubernetes/controller-manager.conf
- name: No component is an administrator
  say: A control plane component signs in as a user who may do everything, or does not verify the API server.
  onNode:
    node: controlplane
    run: |
      for pid in $(pidof kube-controller-manager kube-scheduler); do
        for file in $(tr '\0=' '\n\n' < /proc/$pid/cmdline | grep -A 1 -e '^--.*kubeconfig$' | grep ^/ | sort -u); do
          if kubectl --kubeconfig /proc/$pid/root$file auth can-i '*' '*' -A; then exit 1; fi
          if grep -E '^ *insecure-skip-tls-verify: *true' /proc/$pid/root$file; then exit 1; fi
        done
      done
  brokenBy: kubectl create clusterrolebinding wide --clusterrole=cluster-admin --user=system:kube-scheduler
