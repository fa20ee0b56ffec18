checks:
- name: The pods have moved
  say: No pod of {{app}} runs on node-2.
  onNode: {node: node-2, run: "crictl pods | grep -q ' {{app}}-'"}
- name: The node has the configuration of the cluster
  say: kubeadm 1.35 has not brought the configuration of the kubelet on node-1 up to date.
  onNode:
    node: node-1
    run: kubeadm version -o short | grep -q v1.35 && ! grep -q imageMinimumGCAge /var/lib/kubelet/config.yaml
- name: The node is back with the new kubelet
  say: node-1 does not report the version of the control plane, is not Ready, or is cordoned.
  points: 3
  object: node/node-1
  shows: {STATUS: Ready, VERSION: v1.35.0}
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
- name: The Deployment was kept
  say: The Deployment {{app}} was deleted.
  history: {kept: "deployment/default/{{app}}"}
  brokenBy: kubectl delete deployment {{app}}
