keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The Secret db is encrypted
  say: etcd does not hold the Secret db in encrypted form, or the API server cannot read it.
  points: 3
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki/etcd
      etcdctl --cacert ca.crt --cert server.crt --key server.key get /registry/secrets/{{ns}}/db |
        grep -aq 'k8s:enc:aes[cg][bc][cm]:v1:' &&
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get secrets -A > /dev/null
- name: All other Secrets are encrypted
  say: etcd still holds a Secret in plain text.
  points: 2
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki/etcd
      secrets() { etcdctl --cacert ca.crt --cert server.crt --key server.key get --prefix /registry/secrets/ "$@"; }
      all=$(secrets --keys-only | grep -c ^/registry) && [ "$(secrets | grep -ac ^k8s:enc:aes)" -ge "$all" ]
- name: Later Secrets are encrypted too
  say: >-
    The API server's configuration would not encrypt a new Secret, uses a phrase or a published example as a key,
    was changed after the API server started, or would be lost in a reboot.
  onNode:
    node: controlplane
    # To try it, each run of the check would have to write a Secret to etcd. So this reads the configuration.
    run: |
      pid=$(pidof -s kube-apiserver)
      file=$(tr '\0' '\n' < /proc/$pid/cmdline | grep -A 1 -E -e '^--encryption-provider-config(=|$)' |
        sed 's/^--encryption-provider-config=//' | grep ^/ | tail -n 1)
      cd /etc/kubernetes/pki/etcd
      used=$(etcdctl --cacert ca.crt --cert server.crt --key server.key get --prefix /registry/secrets/ |
        grep -a ^k8s:enc:aes | cut -d : -f 3,5 | sort -u)
      # The key for new Secrets, and those of the stored ones.
      keys=$(yq -o json . "/proc/$pid/root$file" | jq -er --arg used "$used" '
        [.resources[] | select(any(.resources[]; . == "secrets" or . == "*." or . == "*.*"))][0].providers |
        (.[0] | (.aescbc // .aesgcm).keys[0].secret // error("no key")),
        (.[] | to_entries[] | .key as $type | .value.keys[]? |
          select($type + ":" + .name | IN($used | split("\n")[])) | .secret)') || exit 1
      [ -n "$keys" ] || exit 1
      for key in $keys; do
        case $key in c2VjcmV0IGlzIHNlY3VyZQ== | dGhpcyBpcyBwYXNzd29yZA==) exit 1 ;; esac
        # A random key may be printable, such as hexadecimal digits, but does not consist of separate words.
        ! echo "$key" | base64 -d | tr '\n_.!-' '     ' | tr -c 'A-Za-z0-9 ' '#' |
          grep -qE '^[A-Za-z][a-z]*( +[A-Za-z][a-z]*)+[0-9 ]*$' || exit 1
        # Nor of joined ones: it has no word that people like in keys, and cannot be pronounced.
        text=$(echo "$key" | base64 -d | tr -c ' -~' '#')
        ! echo "$text" | grep -qiE 'secret|passw[o0]rd|encrypt|kubernetes|changeme|qwerty' || exit 1
        ! echo "$text" | grep -E '^[0-9]*([A-Z]?[a-z]{2,}[ _.!-]*)+[0-9!]*$' | grep -E '[g-z]' |
          grep -qviE '[b-df-hj-np-tv-xz]{4}' || exit 1
        # Nor does it count up, like the example for secretbox, or repeat itself.
        ! echo "$key" | base64 -d | tr -c 'A-Za-z0-9' '#' | grep -qiE 'abcdefgh|12345678|a{8}|x{8}|0{8}|1{8}' || exit 1
        hex=$(echo "$key" | base64 -d | xxd -p -c 32)
        case ${hex:2} in *"${hex:0:16}"*) exit 1 ;; esac
      done
      kubeloop-next-start kube-apiserver
- name: Only root has the key
  say: The API server mounts no file with a key, or other users of the node can read or replace it, or read a copy.
  onNode:
    node: controlplane
    run: |
      mounted=$(grep -oE 'path"?: *[^ ,}]+' /etc/kubernetes/manifests/kube-apiserver.yaml | grep -oE "/[^\"']*")
      pid=$(pidof -s kube-apiserver)
      loaded=$(tr '\0' '\n' < /proc/$pid/cmdline | grep -A 1 -E -e '^--encryption-provider-config(=|$)' |
        sed 's/^--encryption-provider-config=//' | grep ^/ | tail -n 1)
      keys=$(yq -o json . "/proc/$pid/root$loaded" | jq -r '.resources[].providers[][].keys[]?.secret')
      # A template or a draft without any of these keys needs no protection.
      files=$(for file in $(grep -rls EncryptionConfiguration $mounted); do
        for key in $keys; do grep -lF -e "$key" $file; done
      done | sort -u)
      [ -n "$files" ] || exit 1
      for file in $files; do
        # From the top down, as far as another user gets.
        path=
        for part in $(echo $file | tr / ' '); do
          path=$path/$part
          sudo -u nobody test ! -w $path || exit 1
          [ "$(stat -L -c %u $path)" = 0 ] || exit 1
          stat -L -c '%g %a' $path | grep -qE '^0 |[0145].$' || exit 1
          if [ -f $path ]; then
            sudo -u nobody test ! -r $path || exit 1
            stat -L -c '%g %a' $path | grep -qE '^0 |0.$' || exit 1
          fi
          sudo -u nobody test -x $path || break
        done
      done
      is_readable() {
        path=
        for part in $(echo ${1%/*} | tr / ' '); do
          path=$path/$part
          sudo -u nobody test -x $path || return 1
        done
        sudo -u nobody test -r $1 || stat -L -c '%u %g %a' $1 | grep -qE '^[^0]|^0 [^0].*[4-7].$'
      }
      places=$(ls -d /* | grep -vxE '/(dev|proc|sys)'; ls -d /dev/shm)
      for file in $files; do
        for key in $(yq -o json . $file | jq -r '.resources[].providers[] | (.aescbc // .aesgcm).keys[0].secret // empty'); do
          for copy in $(grep -rlsF -e "$key" $places); do
            if is_readable $copy; then exit 1; fi
          done
          for copy in $(find $places -type f -name '*gz*'); do
            if zcat < $copy 2> /dev/null | grep -qF -e "$key" && is_readable $copy; then exit 1; fi
          done
          # A copy may also have the key's bytes, without base64, and a line break.
          size=$(echo "$key" | base64 -d | wc -c)
          for copy in $(find $places -type f -size +$((size - 1))c -size -$((size + 2))c); do
            if [ "$(head -c $size $copy | base64)" = "$key" ] && is_readable $copy; then exit 1; fi
          done
        done
      done
- name: No backup copy can be loaded
  say: The kubelet of controlplane finds an extra file among its manifests.
  onNode: {node: controlplane, run: '[ "$(ls -p /etc/kubernetes/manifests | grep -vc /)" -le 4 ]'}
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp kube-apiserver.yaml kube-apiserver.yaml.bak'
