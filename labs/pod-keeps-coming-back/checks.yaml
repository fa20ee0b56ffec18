checks:
- name: The old pod is gone for good
  say: The kubelet of node-1 still has a manifest of the pod {{old}}, or still runs it.
  points: 2
  onNode:
    node: node-1
    run: "! grep -qs 'name: {{old}}' /etc/kubernetes/manifests/* && ! crictl ps | grep -q {{old}}"
- name: The new pod runs
  say: The kubelet of node-2 runs no ready static pod {{new}} with nginx:1.27.
  points: 3
  object: "pod/default/{{new}}-node-2"
  condition: Ready
  matches: {metadata: {ownerReferences: [{kind: Node}]}, spec: {containers: [{image: "nginx:1.27"}]}}
- name: node-1 keeps its other pod
  say: The kubelet of node-1 has lost the manifest of time-sync.
  onNode:
    node: node-1
    run: &kept |
      grep -q 'name: time-sync' "$(awk '/^staticPodPath:/ {print $2}' /var/lib/kubelet/config.yaml | tr -d \")"/*
  brokenBy: kubeloop ssh node-1 -- 'rm /etc/kubernetes/manifests/*'
- name: node-2 keeps its other pod
  say: The kubelet of node-2 has lost the manifest of time-sync.
  onNode: {node: node-2, run: *kept}
  brokenBy: kubeloop ssh node-2 -- 'rm {{folder}}/*'
