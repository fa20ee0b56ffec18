keepHealthy: true
checks:
- name: The node is Ready
  say: node-1 is not Ready, or is cordoned.
  points: 2
  object: node/node-1
  shows: {STATUS: Ready}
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
      systemctl is-enabled kubelet || exit 1
      unit() { systemctl cat kubelet | sed -n "s/^$1=-\?//p"; }
      files=$(unit EnvironmentFile | sed 's/^$/reset/' | tr '\n' ' ' | sed 's/.*reset//')
      variables=$(unit Environment | sed 's/" *"/\n/g'; grep -hs . /dev/null $files)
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
      # A flag does not hide an invalid value in the file.
      echo "$config" | jq -e '(.maxPods | type) != "string" and
          (.systemReserved.memory | tostring | test("B$") | not)' &&
        [ "$(setting max-pods .maxPods)" = {{pods}} ] &&
        setting system-reserved .systemReserved.memory | sed 's/.*memory=//; s/,.*//' |
        awk '{ mebi = /Gi/ ? $1 * 1024 : /Mi/ ? $1 + 0 : /Ki/ ? $1 / 1024 : $1 / 1048576 }
          END { exit mebi != {{reserved}} }'
- name: The kubelet keeps its other settings
  say: The kubelet of node-1 has lost or changed a setting for authentication, certificates, DNS or static pods.
  onNode:
    node: controlplane
    # A kubelet that does not respond fails other checks.
    run: |
      settings() {
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/$1/proxy/configz |
          jq -c '.kubeletconfig | [.authentication, .authorization, .rotateCertificates, .clusterDNS, .clusterDomain,
            .staticPodPath, .cgroupDriver]'
      }
      own=$(settings node-1)
      [ -z "$own" ] || [ "$own" = "$(settings controlplane)" ]
  brokenBy: |
    kubeloop ssh node-1 -- 'sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
