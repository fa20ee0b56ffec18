keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # It is cordoned for the upgrade, and a check wants it back.
  except: [node/node-1]
checks:
- name: The pods were moved first
  say: The pod of {{app}} has not moved to node-2, or one ran on node-1 when its kubelet restarted.
  onNode:
    node: controlplane
    # Events show the order, and a move that was undone later. Once they have expired, only the present state counts.
    run: |
      export KUBECONFIG=/etc/kubernetes/admin.conf
      runs_on() { ssh $1 crictl ps | grep -q ' {{app}}-'; }
      events=$(kubectl --request-timeout=3s -n default get events -o json) || exit 1
      times_of() {
        echo "$events" | jq -r --arg reason $1 --arg node $2 --arg name $3 '.items[] |
          select(.reason == $reason and (.source.host == $node or (.message | endswith($node)))) |
          select(.involvedObject.name | startswith($name)) |
          .firstTimestamp // .eventTime, .lastTimestamp // empty' | tr -cd '0-9\n' | cut -c 1-14 | sort
      }
      left=$(times_of Killing node-1 {{app}}- | head -n 1)
      arrived=$(times_of Scheduled node-2 {{app}}- | head -n 1)
      if [ -z "$left" ] || [ -z "$arrived" ]; then runs_on node-2 && ! runs_on node-1; exit; fi
      kubectl get node node-1 | grep -q v1.34 && exit 0
      since=$(ssh node-1 cat /var/lib/misc/downgraded)
      restarted=$(times_of Starting node-1 node-1 | awk -v since=$since '$1 >= since' | head -n 1)
      # A pod that came back to node-1 before the restart must have left again.
      echo "$events" | jq -e --arg restart "$restarted" '
        [.items[] | select(.source.host == "node-1" and (.involvedObject.name | test("^{{app}}-[^-]+-.{5}$")))] |
        map(.time = ((.firstTimestamp // .eventTime) | gsub("[^0-9]"; "") | .[:14])) |
        map(select(.reason == "Started" and .time < $restart) | .involvedObject.name) -
          map(select(.reason == "Killing" and .time <= $restart) | .involvedObject.name) | length == 0' || exit 1
      [ "$left" -le "${restarted:-$left}" ] && [ "$arrived" -le "${restarted:-$arrived}" ]
- name: The node has the configuration of the cluster
  say: >-
    kubeadm or the kubelet of node-1 has another version than the control plane, the kubelet does not run with a
    configuration that the new kubeadm has written, or kubeadm's backup is missing.
  onNode:
    node: node-1
    # kubeadm writes the same configuration for both workers. The old one has a lower maxPods.
    run: |
      config=/var/lib/kubelet/config.yaml
      backup=/etc/kubernetes/tmp/kubeadm-kubelet-config/config.yaml
      kubeadm version -o short | grep -qx v1.35.0 && kubelet --version | grep -q 'v1.35.0$' &&
        [ -f $backup ] && ! [ /usr/bin/kubeadm -nt $backup ] &&
        kubeloop-next-start kubelet > /dev/null && settings=$(yq -o json . $config | jq -S .) &&
        [ "$settings" = "$(ssh node-2 yq -o json . $config | jq -S .)" ] &&
        kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node node-1 -o 'jsonpath={.status.capacity.pods}'
    equals: "110"
- name: The node is back with the new kubelet
  say: node-1 does not report the version of the control plane, is not Ready, or takes no pods.
  points: 3
  object: node/node-1
  shows: {STATUS: Ready, VERSION: v1.35.0}
  expr: self.spec.?taints.orValue([]).all(t, t.effect == 'PreferNoSchedule')
- name: The Deployment is unchanged
  say: The Deployment {{app}} is not as it was.
  untouched: {object: "deployment/default/{{app}}", allow: [metadata.labels]}
  brokenBy: kubectl scale deployment {{app}} --replicas=2
- name: The other Nodes are unchanged
  say: controlplane or node-2 is cordoned, or has other taints or labels.
  untouched: {objects: nodes, except: [node-1]}
  brokenBy: kubectl taint node node-2 upgrade=next:NoSchedule
- name: The other nodes keep their files
  say: A program or a setting was changed on controlplane or node-2.
  untouched: {filesOn: [controlplane, node-2]}
  brokenBy: kubeloop ssh node-2 -- sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list
- name: The other nodes keep their packages on hold
  say: A Kubernetes package is no longer on hold on controlplane or node-2.
  onNode: {node: controlplane, run: "{ apt-mark showhold; ssh node-2 apt-mark showhold; } | grep -c ^kube", equals: "6"}
  brokenBy: kubeloop ssh node-2 -- apt-mark unhold kubelet
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
- name: The Deployment was kept
  say: The Deployment {{app}} was deleted.
  history: {kept: "deployment/default/{{app}}"}
  brokenBy: kubectl delete deployment {{app}}
- name: node-1 survives a reboot
  say: The kubelet or containerd of node-1 would not start after a reboot.
  onNode: {node: node-1, run: systemctl is-enabled kubelet && systemctl is-enabled containerd}
  brokenBy: kubeloop ssh node-1 -- systemctl disable kubelet
