keepHealthy: {afterRestart: true}
checks:
- name: The old pod is gone permanently
  say: The kubelet of node-1 still has the pod {{old}}, perhaps under another name, or is not running.
  points: 2
  onNode:
    node: node-1
    # A kubelet that still has the manifest starts a removed pod again at once.
    run: |
      is_gone() { ! crictl pods | grep -e '-node-1 ' | grep -qvE ' (time-sync|{{new}})-node-1 '; }
      # The next start reads config.yaml, unless a flag overrides it.
      is_waiting() {
        flag=$({ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } 2> /dev/null |
          sed -nE 's|^[^#]*--pod-manifest-path[= ]"?([-A-Za-z0-9_./]+).*|\1|p' | tail -n 1)
        for file in "${flag:-$(yq .staticPodPath /var/lib/kubelet/config.yaml)}"/*; do
          yq 'select(.kind == "Pod") | .metadata.name' "$file" 2> /dev/null
        done | grep -qxE '"?{{old}}"?'
      }
      systemctl is-active kubelet && ! is_waiting && is_gone && sleep 0.5 && is_gone
- name: The old pod runs nowhere else
  say: The cluster still has a pod {{old}}.
  objects: pods
  namespace: "*"
  expr: self.metadata.name.startsWith('{{old}}')
  count: 0
- name: The new pod runs
  say: The kubelet of node-2 runs no ready static pod {{new}} with nginx:1.27.
  points: 2
  object: "pod/default/{{new}}-node-2"
  condition: Ready
  matches:
    metadata: {ownerReferences: [{kind: Node}]}
    spec: {containers: [{image: {$regex: '^(docker\.io/)?(library/)?nginx:1\.27$'}}]}
- name: The new pod survives a restart
  say: After a restart, the kubelet of node-2 would not find a manifest of the pod {{new}}.
  onNode:
    node: node-2
    # The next start reads config.yaml, unless a flag overrides it.
    run: |
      crictl pods | grep -q ' {{new}}-node-2 ' || exit 1
      flag=$({ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } 2> /dev/null |
        sed -nE 's|^[^#]*--pod-manifest-path[= ]"?([-A-Za-z0-9_./]+).*|\1|p' | tail -n 1)
      path=${flag:-$(yq .staticPodPath /var/lib/kubelet/config.yaml)}
      grep -qs config-dir /proc/$(pidof -s kubelet)/cmdline ||
        for file in "$path"/*; do yq .metadata.name "$file" 2> /dev/null; done | grep -qxE '"?{{new}}"?'
- name: node-1 keeps its other pod
  say: The kubelet of node-1 no longer runs the pod time-sync, or would not after a restart.
  onNode:
    node: node-1
    # The next start reads config.yaml, unless a flag overrides it.
    run: &kept |
      crictl ps | grep -q ' time-sync-node-' || exit 1
      flag=$({ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } 2> /dev/null |
        sed -nE 's|^[^#]*--pod-manifest-path[= ]"?([-A-Za-z0-9_./]+).*|\1|p' | tail -n 1)
      path=${flag:-$(yq .staticPodPath /var/lib/kubelet/config.yaml)}
      grep -qs config-dir /proc/$(pidof -s kubelet)/cmdline ||
        grep -qs time-sync "$path" "$path"/*
  brokenBy: kubeloop ssh node-1 -- 'rm /etc/kubernetes/manifests/*'
- name: node-2 keeps its other pod
  say: The kubelet of node-2 no longer runs the pod time-sync, or would not after a restart.
  onNode: {node: node-2, run: *kept}
  brokenBy: kubeloop ssh node-2 -- 'rm {{folder}}/*'
