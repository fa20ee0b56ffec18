keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: No changed program is left
  say: The node still has a program that the project has not released.
  onNode:
    node: node-1
    # Under any name, compressed, and in any directory.
    run: |
      places=$(ls -d /* /.[!.]* /dev/shm 2> /dev/null | grep -vxE '/(dev|proc|sys)')
      for name in {{first}} {{second}}; do
        test -e /opt/download/$name && exit 1
        content=$(echo "changed $name" | sha512sum | cut -c 1-128)
        grep -rqsF "$content" $places && exit 1
        find $places -type f -exec zcat {} \; 2> /dev/null | grep -qF "$content" && exit 1
      done; true
- name: The genuine programs are kept
  say: A genuine program was changed or deleted, or every user can replace it.
  onNode:
    node: node-1
    run: |
      stat -c %A /opt/download | grep -q 'wx$' && exit 1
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
