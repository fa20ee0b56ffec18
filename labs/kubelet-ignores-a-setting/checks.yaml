keepHealthy: {afterRestart: true}
checks:
- name: The node is Ready
  say: node-1 is not Ready, or is cordoned or tainted.
  points: 2
  object: node/node-1
  shows: {STATUS: Ready}
  matches: {spec: {taints: null}}
- name: It allows {{pods}} pods
  say: node-1 does not report a capacity of exactly {{pods}} pods.
  points: 2
  object: node/node-1
  matches: {status: {allocatable: {pods: "{{pods}}"}}}
- name: It reserves memory for the system
  say: node-1 does not reserve {{reserved}}Mi of its memory.
  object: node/node-1
  # A kubelet may also hold back its threshold for evictions, 100Mi.
  expr: >-
    quantity(self.status.capacity.memory).sub(quantity(self.status.allocatable.memory)).asInteger() / 1048576
      in [{{reserved}}, {{reserved}} + 100]
- name: That memory is meant for the operating system
  say: The running kubelet of node-1 reserves no memory for the operating system.
  onNode:
    node: controlplane
    run: kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/node-1/proxy/configz
    matches: '"systemReserved": *[{][^}]*"memory": *"[1-9]'
- name: The kubelet starts at boot
  say: The kubelet of node-1 would not start when the node boots, or would then have other settings.
  onNode:
    node: node-1
    # A check cannot reboot the node, so it puts together the flags and the configuration of the next start.
    run: |
      systemctl is-enabled kubelet | grep -x enabled && systemctl is-enabled containerd || exit 1
      joined() { grep -vE '^ *(#|$)' | tr -d '\\' | awk '{ printf "%s%s", (/^ *(\[|[A-Za-z_]+=)/ ? "\n" : " "), $0 }'; echo; }
      unit() { systemctl cat kubelet | joined | sed -n "s/^$1=-\?//p"; }
      files=$(unit EnvironmentFile | sed 's/^$/reset/' | tr '\n' ' ' | sed 's/.*reset//')
      variables=$(unit Environment | sed 's/" *"/\n/g'; grep -hs . /dev/null $files | joined)
      flags=$(for word in $(unit ExecStart | tail -n 1); do
        case $word in
          '$'*) echo "$variables" | tr -d "\"'" | sed -n "s/^ *$(echo $word | tr -d '${}')=//p" | tail -n 1 ;;
          *) echo "$word" ;;
        esac
      done | tr '\n' ' ')
      flag() { echo "$flags" | grep -oE -e "--$1[= ]+[^ ]+" | tail -n 1 | sed "s/^--$1[= ]*//"; }
      folder=$(flag config-dir)
      config=$(for file in $(flag config) ${folder:+$(find $folder -name '*.conf' | sort)}; do
        yq -o json . $file
      done | jq -s 'reduce .[] as $file ({}; . * $file)')
      setting() { flag $1 | grep . || echo "$config" | jq -r "$2"; }
      others() { jq -S 'del(.maxPods, .systemReserved.memory) | del(.[] | select(IN(null, 0, "", "0s", {}, [])))'; }
      other_flags() { grep -oE -e '--[^ "]+' | grep -vE '^--(max-pods|system-reserved|config|config-dir)(=|$)' | sort -u; }
      [ "$(echo "$config" | others)" = "$(others < /var/lib/misc/kubelet.json)" ] || exit 1
      [ "$(echo "$flags" | other_flags)" = "$(other_flags < /var/lib/misc/kubelet.flags)" ] || exit 1
      # A flag does not hide a value of the wrong type in the file.
      echo "$config" | jq -e '(.maxPods | type) != "string"' && flag node-ip | grep . &&
        [ "$(setting max-pods .maxPods)" = {{pods}} ] &&
        setting system-reserved .systemReserved.memory | sed 's/.*memory=//; s/,.*//' |
        awk '{ mebi = /Gi/ ? $1 * 1024 : /Mi/ ? $1 + 0 : /Ki/ ? $1 / 1024 : $1 / 1048576 }
          END { exit mebi != {{reserved}} }'
- name: The kubelet keeps its other settings
  say: Another setting of a kubelet was added, changed or removed.
  onNode:
    node: controlplane
    # A kubelet that does not respond fails other checks.
    run: |
      settings() {
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/$1/proxy/configz |
          jq -c '.kubeletconfig | del(.systemReserved.memory, .maxPods) |
            with_entries(select(.value | IN((null, false, 0, "", {}, [])) | not))'
      }
      usual=$(settings controlplane)
      for node in node-1 node-2; do
        own=$(settings $node)
        [ -z "$own" ] || [ -z "$usual" ] || [ "$own" = "$usual" ] || exit 1
      done
  brokenBy: |
    kubeloop ssh node-1 -- 'sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The kubelet keeps its identity
  say: The kubelet of node-1 signs in as an administrator.
  onNode:
    node: node-1
    run: |
      ! kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=3s auth can-i '*' '*' -A
  brokenBy: >-
    kubeloop ssh controlplane -- cat /etc/kubernetes/admin.conf |
    kubeloop ssh node-1 -- 'cat > /etc/kubernetes/kubelet.conf'
- name: The other nodes keep their files
  say: A file on controlplane or node-2 was added, changed or deleted.
  untouched: {filesOn: [controlplane, node-2]}
  brokenBy: kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--max-pods={{pods}} > /etc/default/kubelet'
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
