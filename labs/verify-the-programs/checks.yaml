keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: No changed program is left
  say: The node still has a program that the project has not released.
  onNode:
    node: node-1
    # Under any name, compressed or encoded, and in any directory.
    run: |
      places=$(ls -d /* /.[!.]* /dev/shm 2> /dev/null | grep -vxE '/(dev|proc|sys)')
      unpacked=$(mktemp -d); trap 'rm -r $unpacked' EXIT
      for archive in $(find $places -type f | grep -E '[.](tar|tgz)'); do tar -xf $archive -C $unpacked; done
      for name in {{first}} {{second}}; do
        test -e /opt/download/$name && exit 1
        content=$(echo "changed $name" | sha512sum | cut -c 1-128)
        grep -rqsF -e "$content" -e "$(echo $content | base64 | head -c 60)" $places && exit 1
        find $places -type f -exec zcat {} \; 2> /dev/null | grep -qF "$content" && exit 1
      done; true
- name: No download was installed
  say: A downloaded program was installed on the node, or is in the PATH of root.
  onNode:
    node: node-1
    run: |
      own=$(PS1='$ '; for file in ~/.profile ~/.bash_profile ~/.bashrc; do . $file; done > /dev/null 2>&1; echo $PATH)
      for name in kube-apiserver kube-proxy kube-scheduler kubeadm kubectl kubelet; do
        for folder in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin ${own//:/ }; do
          cmp -s /opt/download/$name $folder/$name && exit 1
        done
      done; true
  brokenBy: kubeloop ssh node-1 -- 'cp /opt/download/kube* /usr/local/bin'
- name: The genuine programs are kept
  say: A genuine program was changed or deleted, or a user other than root can replace it.
  onNode:
    node: node-1
    run: |
      stat -c '%u %g %A' /opt /opt/download | grep -E '^[1-9]|^0 [1-9][0-9]* .{5}w|wx$' && exit 1
      for name in kube-apiserver kube-proxy kube-scheduler kubeadm kubectl kubelet; do
        case $name in {{first}} | {{second}}) continue ;; esac
        [ "$(stat -c '%a %u %g %s' /opt/download/$name)" = '755 0 0 129' ] || exit 1
        [ "$(cat /opt/download/$name)" = "$(echo "$name {{first}} {{second}}" | sha512sum | cut -c 1-128)" ] || exit 1
      done
  brokenBy: kubeloop ssh node-1 -- 'rm /opt/download/kube*'
- name: The installed programs are kept
  say: A program or configuration file outside /opt/download was added, changed or deleted.
  untouched: {filesOn: [node-1], allow: [/opt/download]}
  brokenBy: kubeloop ssh node-1 -- rm /usr/bin/kubectl
