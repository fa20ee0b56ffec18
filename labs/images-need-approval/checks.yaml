keepHealthy:
  # The plugin refuses all new pods, so afterRestart is off. That includes the new mirror pod of the API server.
  except: [pod/kube-system/kube-apiserver-controlplane]
checks:
- name: Pods are refused while the scanner is unreachable
  say: The API server does not refuse a new pod when the scanner does not respond.
  points: 3
  refuses:
    message: the image policy webhook failed
    object: &pod
      apiVersion: v1
      kind: Pod
      metadata: {name: trial, namespace: default}
      spec: {containers: [{name: main, image: "nginx:1.27"}]}
- name: The right scanner is asked
  say: The refusal of a pod does not name the scanner's exact URL.
  points: 2
  refuses: {message: 'Post "https://{{scanner}}.security.test:8443/review"', object: *pod}
- name: The settings survive a restart
  say: At its next start, the API server would fail, not ask that scanner, or admit pods without its response.
  onNode:
    node: controlplane
    # The API server reads these files only when it starts. The plugin's settings can be in a file of their own.
    run: |
      pid=$(pidof -s kube-apiserver)
      file=$(tr '\0' '\n' < /proc/$pid/cmdline | grep -A 1 -E -e '^--admission-control-config-file(=|$)' |
        sed 's/^--admission-control-config-file=//' | grep ^/ | tail -n 1)
      field() { yq -o json . "/proc/$pid/root$file" | jq -r "$1"; }
      plugin='(.plugins[]? | select(.name == "ImagePolicyWebhook"))'
      own=$(field "$plugin | select(.configuration == null) | .path")
      case $own in /*) file=$own ;; ?*) file=${file%/*}/$own ;; esac
      policy="(($plugin | .configuration) // .) | .imagePolicy"
      limits='all(.allowTTL, .denyTTL; (. // 0) <= 1800) and (.retryBackoff // 0) <= 300000'
      [ "$(field "$policy | (.defaultAllow // false) == false and $limits")" = true ] || exit 1
      kubeconfig=$(field "$policy | .kubeConfigFile")
      case $kubeconfig in /*) file=$kubeconfig ;; *) file=${file%/*}/$kubeconfig ;; esac
      current='. as $all | .contexts[] | select(.name == $all["current-context"]) | .context as $context | $all |
        (.clusters[] | select(.name == $context.cluster).cluster), (.users[]? | select(.name == $context.user).user)'
      pems='(."certificate-authority", ."client-certificate", ."client-key") // empty'
      for pem in $(field "$current | $pems"); do
        (cd "/proc/$pid/root${file%/*}" && grep -q BEGIN "$(echo $pem | sed "s|^/|/proc/$pid/root/|")") || exit 1
      done
      field "$current | .server" | grep -qxF https://{{scanner}}.security.test:8443/review
- name: The other plugins stay enabled
  say: NodeRestriction is off, so the kubelet of controlplane can change the node node-1.
  onNode:
    node: controlplane
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      ! curl -fsk --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
        'https://172.18.0.1:6443/api/v1/nodes/node-1?dryRun=All'
  brokenBy: kubeloop ssh controlplane -- 'sed -i s/NodeRestriction,// /etc/kubernetes/manifests/kube-apiserver.yaml'
