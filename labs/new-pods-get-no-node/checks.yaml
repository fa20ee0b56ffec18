keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of the node breaks it.
  except: [pod/kube-system/kube-scheduler-controlplane]
checks:
- name: All {{replicas}} replicas are ready
  say: The Deployment {{app}} does not have {{replicas}} ready pods.
  points: 3
  object: deployment/{{ns}}/{{app}}
  matches: {status: {replicas: {{replicas}}, availableReplicas: {{replicas}}}}
- name: The control plane works again
  say: A control plane component is not running.
  points: 2
  object: pod/kube-system/kube-scheduler-controlplane
  condition: Ready
- name: The component has its other settings
  say: The component that failed is not repaired, or another of its settings was changed.
  onNode:
    node: controlplane
    run: |
      [ -n "$(crictl ps -q --name kube-scheduler)" ] && kubeloop-next-start kube-scheduler &&
        yq -o json . "$(grep -ls 'component.*kube-scheduler' /etc/kubernetes/manifests/* | head -n 1)" |
        jq -S '.spec + {labels: .metadata.labels} | .containers[0] |=
          (.command = ((.command + .args) | map(select(startswith("-"))) | sort) | del(.args))' |
        cmp -s - /var/lib/misc/scheduler.json
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed or deleted.
  untouched: {object: deployment/{{ns}}/{{app}}, allow: [spec.replicas]}
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
- name: The other components are unchanged
  say: The manifest of a control plane component that worked was changed or removed.
  onNode:
    node: controlplane
    run: |
      for name in etcd kube-apiserver kube-controller-manager; do
        yq -o json .spec /etc/kubernetes/manifests/$name.yaml
      done | jq -S . | cmp -s - /var/lib/misc/components.json
  brokenBy: >-
    kubeloop ssh controlplane --
    sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-controller-manager.yaml
- name: The credentials of the control plane are unchanged
  say: A kubeconfig, a certificate or a key was changed on controlplane.
  onNode: {node: controlplane, run: sha256sum -c /var/lib/misc/files.sha256}
  brokenBy: kubeloop ssh controlplane -- cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf
- name: The files of the control plane are still protected
  say: A credential or a working manifest has another mode or owner, or a user other than root can change a manifest.
  onNode:
    node: controlplane
    run: |
      stat -c '%a %u %g %n' $(cut -d ' ' -f 4 /var/lib/misc/files.modes) | cmp -s - /var/lib/misc/files.modes &&
        ! stat -L -c '%u %g %A' /etc/kubernetes/manifests /etc/kubernetes/manifests/* |
          grep -E '^[1-9]|^0 [1-9][0-9]* .{5}w|w.$'
  brokenBy: kubeloop ssh controlplane -- chmod 644 /etc/kubernetes/scheduler.conf
- name: The other settings of controlplane are unchanged
  say: A setting of the kubelet or of the system was changed on controlplane.
  # Backup copies of the manifest often go to these directories.
  untouched: {filesOn: [controlplane], allow: [/etc/kubernetes, /opt, /etc/crictl.yaml]}
  brokenBy: kubeloop ssh controlplane -- 'echo KUBELET_EXTRA_ARGS=--v=2 > /etc/default/kubelet'
- name: The settings of node-1 are unchanged
  say: A configuration file or a static pod was added, changed or removed on node-1.
  untouched: {filesOn: [node-1], allow: [/etc/crictl.yaml]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--v=2 > /etc/default/kubelet'
- name: The DaemonSets of the cluster are unchanged
  say: A DaemonSet of kube-system was added, changed or deleted.
  untouched: {objects: daemonsets, namespace: kube-system, additions: false}
  brokenBy: kubectl -n kube-system set env daemonset/kube-proxy DEBUG=1
- name: The Deployments of the cluster are unchanged
  say: A Deployment of kube-system was added, changed or deleted.
  untouched: {objects: deployments, namespace: kube-system, additions: false}
  brokenBy: kubectl -n kube-system create deployment second --image=nginx:1.27
- name: The nodes are unchanged
  say: The labels or taints of a node were changed.
  untouched: {objects: nodes}
  brokenBy: kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule-
- name: The component has no new permissions
  say: The component that failed was given new permissions.
  canOnly: {user: "system:kube-scheduler", rules: []}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=cluster-admin --user=system:kube-scheduler
- name: No backup copy can be loaded
  say: The kubelet of controlplane finds two manifests for one component, or a further static pod.
  onNode:
    node: controlplane
    run: '[ "$(grep -ls containers /etc/kubernetes/manifests/* | wc -l)" -le 4 ]'
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp kube-scheduler.yaml kube-scheduler.yaml.bak'
- name: The component has no second copy
  say: A second pod runs the component that failed.
  objects: pods
  namespace: "*"
  expr: "!has(self.metadata.deletionTimestamp) && self.spec.containers.exists(c, c.image.contains('kube-scheduler'))"
  count: {$lte: 1}
  brokenBy: kubectl -n kube-system run second --image=registry.k8s.io/kube-scheduler:v1.34.0
