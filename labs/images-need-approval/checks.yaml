keepHealthy:
  strict: true
  strictNodes: true
  # The plugin refuses all new pods, so afterRestart is off. That includes the new mirror pod of the API server.
  except:
  - pod/kube-system/kube-apiserver-controlplane
  - configmap/kube-system/kubeadm-config    # may record the new flags for the next upgrade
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
  say: The API server does not refuse pods, has not loaded its present files, would lose them in a reboot, or has a second manifest.
  onNode:
    node: controlplane
    run: |
      kubectl --kubeconfig /etc/kubernetes/admin.conf run trial --image=nginx:1.27 --dry-run=server 2>&1 |
        grep -qF https://{{scanner}}.security.test:8443/review || exit 1
      kubeloop-next-start kube-apiserver && [ "$(grep -ls -e --etcd-servers /etc/kubernetes/manifests/* | wc -l)" = 1 ]
- name: The scanner and the API server can identify each other
  say: The API server has no kubeconfig for the scanner with the prepared CA and token, or skips verification.
  onNode:
    node: controlplane
    run: |
      server=/proc/$(pidof -s kube-apiserver)
      follow() { case $1 in /*) file=$server/root$1 ;; *) file=$(dirname "$file")/$1 ;; esac; }
      field() { yq -o json . "$file" | jq -r "$1 // empty"; }
      follow "$(tr '\0=' '\n\n' < $server/cmdline | grep -x -A 1 -e --admission-control-config-file | tail -n 1)"
      path=$(field '.plugins[]? | select(.name == "ImagePolicyWebhook" and .configuration == null) | .path')
      [ -z "$path" ] || follow "$path"
      follow "$(field '(., .plugins[]?.configuration) | .imagePolicy.kubeConfigFile')"
      current() {
        field '."current-context" as $name | [.contexts[]? | select(.name == $name).context][0] as $context |'"
          .${1}s[] | select(.name == \$context.$1) | .$1[\"$2\"]"
      }
      content() { [ -n "$1" ] && (follow "$1"; cat "$file"); }
      token=$(content "$(current user tokenFile)" || current user token)
      ca=$(content "$(current cluster certificate-authority)" || current cluster certificate-authority-data | base64 -d)
      [ "$token" = not-a-real-token ] && [ "$ca" = "$(cat /etc/kubernetes/pki/ca.crt)" ] &&
        [ -z "$(current cluster insecure-skip-tls-verify)" ]
- name: The API server keeps its other flags
  say: A flag of the API server that the plugin does not need was added, changed or removed.
  onNode:
    node: controlplane
    # An API server that does not run fails other checks.
    run: |
      pid=$(pidof -s kube-apiserver) || exit 0
      tr '\0' '\n' < /proc/$pid/cmdline | grep -e ^--enable-admission-plugins= |
        grep -E 'Always|DenyService|EventRateLimit|ExtendedResource|LimitPod|Namespace(Auto|Exists)|OwnerRef|Pod(Node|Toler)' &&
        exit 1    # these plugins are off by default
      needed='enable-admission-plugins|admission-control-config-file|runtime-config(=imagepolicy[^,]*)?$'
      others() { grep -e ^-- | grep -vE "^--($needed)" | sort -u; }
      [ "$(tr '\0' '\n' < /proc/$pid/cmdline | others)" = "$(others < /var/lib/misc/kube-apiserver.flags)" ]
  brokenBy: kubeloop ssh controlplane -- 'sed -i /--allow-privileged/d /etc/kubernetes/manifests/kube-apiserver.yaml'
- name: The API server keeps its other settings
  say: The API server has lost a read-only mount, or its image, probes, priority or privileges were changed.
  onNode:
    node: controlplane
    # The mirror pod is refused, so this reads the manifest. A missing or malformed one fails other checks.
    run: |
      file=$(grep -ls -e --etcd-servers /etc/kubernetes/manifests/* | head -n 1)
      [ -n "$file" ] && pod=$(yq -o json . "$file") || exit 0
      echo "$pod" | jq -e --argjson old "$(cat /var/lib/misc/kube-apiserver.json)" '
        [$old, .spec] | map([.hostNetwork, .hostPID, .hostIPC, .securityContext, .priorityClassName, .priority,
          (.containers[] | .image, .securityContext, .livenessProbe, .readinessProbe, .startupProbe)]) as $settings |
        map([.volumes[]? as $volume | .containers[0].volumeMounts[]? | select(.readOnly and .name == $volume.name) |
          [.mountPath, $volume.hostPath.path // "-"] | map(rtrimstr("/") + "/")]) as $mounts |
        $settings[0] == $settings[1] and $mounts[0] - $mounts[1] == []'
  brokenBy: kubeloop ssh controlplane -- sed -i s,/etc/ssl/certs,/opt, /etc/kubernetes/manifests/kube-apiserver.yaml
- name: The stored configuration keeps its other settings
  say: The ConfigMap kubeadm-config has lost a setting, as the cluster would at the next upgrade.
  compare:
    with:
      stored: {object: configmap/kube-system/kubeadm-config}
      before: {object: configmap/kube-system/kubeadm-config, atStart: true}
    # Each key with a plain value must still be there, in any layout.
    expr: >-
      before.data.ClusterConfiguration.replace('"', '').findAll(r'\w+: [\w/].*').all(setting,
        stored.data.ClusterConfiguration.replace('"', '').contains(setting))
  brokenBy: until kubectl -n kube-system delete configmap kubeadm-config --ignore-not-found; do sleep 1; done
