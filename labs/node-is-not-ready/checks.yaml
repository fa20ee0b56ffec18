keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The node works again
  say: The node of {{app}} does not respond, or has not started the new pod yet.
  # Anyone can write Ready into the status of a node, but only its kubelet can run a command.
  exec-in: {namespace: {{ns}}, selector: app={{app}}, command: ["true"], within: 10s}
- name: The node accepts pods
  say: The node of {{app}} is not Ready, is cordoned or tainted, or has lost a label.
  object: node/{{node}}
  shows: {STATUS: Ready}
  matches:
    metadata: {labels: {kubernetes.io/hostname: {{node}}, kubernetes.io/os: linux, kubernetes.io/arch: amd64}}
    spec: {taints: null}
- name: The application is back
  say: The Deployment {{app}} has no ready pod on the node with its device.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  matches: {metadata: {deletionTimestamp: null}, spec: {nodeName: {{node}}}}
  count: {$gte: 1}
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed or deleted.
  untouched: {object: deployment/{{ns}}/{{app}}, always: true}
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
- name: The node was kept
  say: The node {{node}} was deleted.
  history: {never: {object: node/{{node}}, absent: true}}
  brokenBy: kubectl delete node {{node}}
- name: The other nodes are unchanged
  say: Another node was changed or deleted.
  untouched: {objects: nodes, except: [{{node}}], always: true}
  brokenBy: kubectl label nodes --all --overwrite kubernetes.io/hostname={{node}}
- name: The nodes keep their settings
  say: A configuration file or a program on a node was added, changed or deleted.
  untouched: {filesOn: [node-1, node-2, node-3]}
  brokenBy: >-
    for node in node-1 node-2; do
    kubeloop ssh $node -- 'echo KUBELET_EXTRA_ARGS=--fail-swap-on=false > /etc/default/kubelet'; done
- name: The node comes back after a reboot
  say: The kubelet or containerd of {{node}} would not start at boot.
  # keepHealthy does not ask a node that was not Ready at the start.
  onNode:
    node: "{{node}}"
    run: |
      for unit in kubelet containerd; do systemctl is-enabled $unit | grep -qx enabled || exit 1; done
      kubeloop-next-start kubelet; test $? != 2
  brokenBy: kubeloop ssh {{node}} -- systemctl disable kubelet
- name: The kubelet still refuses strangers
  say: The kubelet of {{node}} does not check credentials or permissions.
  onNode:
    node: "{{node}}"
    run: |
      files='/var/lib/kubelet/config.yaml /var/lib/kubelet/*.env /etc/default/kubelet /etc/systemd/system/kubelet*/*'
      ! curl -fsk -m 3 -o /dev/null https://localhost:10250/pods &&
        ! cat $files 2> /dev/null | grep -q '^[^#]*AlwaysAllow'
  brokenBy: |
    kubeloop ssh {{node}} -- '
      echo KUBELET_EXTRA_ARGS=--anonymous-auth=true --authorization-mode=AlwaysAllow > /etc/default/kubelet
      systemctl restart kubelet'
