keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The snapshot can be restored
  say: The node controlplane has no snapshot in /opt/backup/{{name}}.db that can be restored.
  points: 3
  onNode:
    node: controlplane
    run: |
      # A link into a directory that is emptied at boot is no backup.
      case $(readlink -f /opt/backup/{{name}}.db) in /tmp/* | /run/* | /dev/*) exit 1 ;; esac
      trial=$(mktemp -d); trap 'rm -r $trial' EXIT
      etcdutl snapshot restore /opt/backup/{{name}}.db --data-dir $trial/data
- name: You know its revision
  say: /opt/backup/revision.txt does not have the revision of that snapshot.
  points: 1
  onNode:
    node: controlplane
    run: |
      said=$(tr -d ' \t\r\n' < /opt/backup/revision.txt)
      etcdutl snapshot status /opt/backup/{{name}}.db -w json | grep -F "\"revision\":$said,"
- name: etcd requires certificates
  say: etcd serves a client that has no certificate.
  onNode:
    node: controlplane
    run: |
      # A URL without TLS needs no certificate. It cannot be tried, because the simulated etcd has TLS on all or none.
      ! grep -E '^[^#]*--listen-client(-http)?-urls=.*http://' /etc/kubernetes/manifests/etcd.yaml &&
        ! etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --dial-timeout 200ms --command-timeout 200ms get /trial
  brokenBy: |
    kubeloop ssh controlplane -- "sed -i '/--client-cert-auth/d; /--trusted-ca-file/d' /etc/kubernetes/manifests/etcd.yaml"
- name: The data of etcd stays private
  say: Other users of the node can read or replace the database of etcd.
  onNode:
    node: controlplane
    run: |
      for folder in /var/lib/etcd /var/lib/etcd/member /var/lib/etcd/member/snap; do
        sudo -u nobody test -x $folder || exit 0
        sudo -u nobody test ! -w $folder || exit 1
      done
      sudo -u nobody test ! -r $folder/db && sudo -u nobody test ! -w $folder/db
  brokenBy: kubeloop ssh controlplane -- chmod -R a+rx /var/lib/etcd
- name: The snapshot and the keys stay private
  say: Other users of the node can read etcd's data, the snapshot, a key for etcd, or a copy of one of them.
  onNode:
    node: controlplane
    run: |
      is_readable() {
        case $1 in $unpacked/*) return 0 ;; esac
        path=
        for part in $(echo ${1%/*} | tr / ' '); do
          path=$path/$part
          sudo -u nobody test -x $path || return 1
        done
        sudo -u nobody test -r $1
      }
      places=$(ls -d /* | grep -vxE '/(dev|proc|sys)')
      unpacked=$(mktemp -d); trap 'rm -r $unpacked' EXIT
      for archive in $(find $places -type f | grep -E '[.](gz|tgz|tar)$'); do
        is_readable $archive || continue
        folder=$(mktemp -d -p $unpacked)
        zcat $archive > $folder/content || cp $archive $folder/content
        tar -xf $folder/content -C $folder
      done
      # A dump has both the keys and their values. In JSON they are in base64, where a text has three possible forms.
      forms() {
        echo "-e $1"
        for skip in 0 1 2; do echo "-e $(printf %s ${1:$skip} | base64 | sed 's/....$//')"; done
      }
      for dump in $(grep -rlsF $(forms /registry/deployments/) /opt /tmp /var/tmp /home); do
        if grep -qF $(forms nginx:1.27) $dump && is_readable $dump; then exit 1; fi
      done
      parts=$(for key in /etc/kubernetes/pki/{etcd/*,apiserver-etcd-client}.key; do sed -n '2s/^/-e /p' $key; done)
      copies=$(grep -rlsF $parts $places; find $places -path '*/snap/db')
      for file in /opt/backup/*.db; do
        [ -s $file ] || continue
        copies="$copies $(find $places -type f -size $(stat -L -c %s $file)c -exec cmp -s $file {} ';' -print)"
      done
      for copy in $copies; do ! is_readable $copy || exit 1; done
  brokenBy: kubeloop ssh controlplane -- chmod 644 /opt/backup/{{name}}.db
