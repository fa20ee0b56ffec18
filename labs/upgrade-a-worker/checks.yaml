keepHealthy:
  # It is cordoned for the upgrade, and a check wants it back.
  except: [node/node-1]
checks:
- name: The pods were moved first
  say: The pod of {{app}} has not moved to node-2, or moved only after the new kubelet of node-1 had started.
  onNode:
    node: controlplane
    # Events show the order, and a move that was undone later. Once they have expired, only the present state counts.
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf
      runs_on() { ssh $1 crictl ps | grep -q ' {{app}}-'; }
      events=$(kubectl --request-timeout=3s -n default get events -o json) || exit 1
      times_of() {
        echo "$events" | jq -r --arg reason $1 --arg node $2 --arg name $3 '.items[] |
          select(.reason == $reason and .source.host == $node and (.involvedObject.name | startswith($name))) |
          .firstTimestamp, .lastTimestamp' | tr -cd '0-9\n' | sort
      }
      left=$(times_of Killing node-1 {{app}}- | head -n 1)
      arrived=$(times_of Started node-2 {{app}}- | head -n 1)
      restarted=$(times_of Starting node-1 node-1 | tail -n 1)
      if [ -z "$left" ] || [ -z "$arrived" ]; then runs_on node-2 && ! runs_on node-1; exit; fi
      kubectl get node node-1 | grep -q v1.34 || [ "$left" -le "${restarted:-$left}" ]
- name: The node has the configuration of the cluster
  say: The kubelet of node-1 does not run with the configuration that kubeadm 1.35 gives it.
  onNode:
    node: node-1
    # The old configuration has a lower maxPods.
    run: |
      kubeadm version -o short | grep -q v1.35 &&
        kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node node-1 -o 'jsonpath={.status.capacity.pods}'
    equals: "110"
- name: The node is back with the new kubelet
  say: node-1 does not report the version of the control plane, is not Ready, or takes no pods.
  points: 3
  object: node/node-1
  shows: {STATUS: Ready, VERSION: v1.35.0}
  expr: self.spec.?taints.orValue([]).all(t, t.effect == 'PreferNoSchedule')
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
- name: The Deployment was kept
  say: The Deployment {{app}} was deleted.
  history: {kept: "deployment/default/{{app}}"}
  brokenBy: kubectl delete deployment {{app}}
