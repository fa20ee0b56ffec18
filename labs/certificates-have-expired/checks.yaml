keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The static pods are down until the learner has renewed the certificates.
  except: [pods]
checks:
- name: The certificates are renewed
  say: Not all certificates of the control plane are valid for another year, and have their keys and names.
  points: 2
  onNode:
    node: controlplane
    # A running component does not notice that its key is lost.
    run: |
      for name in apiserver{,-kubelet-client,-etcd-client} front-proxy-client etcd/{server,peer,healthcheck-client}; do
        file=/etc/kubernetes/pki/$name
        [ "$(openssl x509 -in $file.crt -noout -pubkey)" = "$(openssl pkey -in $file.key -pubout)" ] || exit 1
      done
      openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -text |
        grep -F DNS:kubernetes.default.svc | grep -qwF 10.96.0.1 || exit 1
      kubeadm certs check-expiration | grep -Ec 'UTC +(3[56][0-9]d|[0-9]+y) '
    equals: "14"
- name: kubectl works on the node
  say: >-
    kubectl does not work as an administrator for root on controlplane, in every kind of new shell, or after a reboot.
    Or it does not verify the server's certificate.
  onNode:
    node: controlplane
    # KUBECONFIG may be set for root's shell. Only /etc/environment needs no export.
    # A startup file may return early unless PS1 is set. Ubuntu's ~/.profile reads ~/.bashrc.
    run: |
      if [ -f /etc/environment ]; then set -a; . /etc/environment; set +a; fi
      PS1='# '
      cd /    # a relative path works only in one directory
      works_after() {
        for file in "$@"; do
          if [ -f "$file" ]; then . "$file"; fi
        done > /dev/null 2>&1
        # A reboot empties these directories.
        case $(readlink -f "${KUBECONFIG:-/root/.kube/config}") in /tmp/* | /run/* | /dev/*) return 1 ;; esac
        env kubectl config view --minify | grep 'insecure-skip-tls-verify: true' && return 1
        env kubectl --request-timeout=3s auth can-i '*' '*'
      }
      login="/root/.bashrc /root/.profile"
      for file in ~/.bash_login ~/.bash_profile; do
        if [ -f "$file" ]; then login=$file; fi
      done
      (works_after /etc/bash.bashrc ~/.bashrc) && (works_after /etc/profile /etc/bash.bashrc /etc/profile.d/*.sh $login)
- name: The control plane works
  say: The Deployment {{app}} does not have 2 ready pods.
  points: 2
  object: deployment/default/{{app}}
  shows: {READY: 2/2}
- name: All parts of the control plane run
  say: The API server, etcd, the scheduler or the controller manager does not work.
  onNode:
    node: controlplane
    # A component that still has its expired certificate runs, but cannot renew its Lease.
    run: |
      for lease in kube-scheduler kube-controller-manager; do
        renewed=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s -n kube-system \
          get lease $lease -o 'jsonpath={.spec.renewTime}') || exit 1
        [ "$(date -d "$renewed" +%s)" -gt "$(cat /var/lib/misc/expired)" ] || exit 1
      done
      crictl ps | grep -oE ' (etcd|kube-apiserver|kube-scheduler|kube-controller-manager) ' | sort -u | wc -l
    equals: "4"
- name: The Deployment was only scaled
  say: The Deployment {{app}} was deleted, or changed in more than its replicas.
  untouched: {object: "deployment/default/{{app}}", allow: [spec.replicas]}
  brokenBy: kubectl set image deployment/{{app}} web=nginx:1.26
- name: The cluster keeps its keys
  say: A CA, or the key that signs tokens, was replaced or removed.
  onNode: {node: controlplane, run: sha256sum -c /var/lib/misc/keys}
  brokenBy: kubeloop ssh controlplane -- rm /etc/kubernetes/pki/front-proxy-ca.key
- name: The control plane keeps its settings
  say: A flag, probe, mount or privilege in a manifest of the control plane was added, changed or removed.
  onNode:
    node: controlplane
    # A manifest that is moved away for a restart fails another check.
    run: |
      for file in /etc/kubernetes/manifests/*; do
        old=/var/lib/misc/spec-$(yq .metadata.name $file)
        [ ! -f $old ] || yq -o json .spec $file | jq -e --argjson old "$(cat $old)" '[$old, .] |
          map([.hostNetwork, .hostPID, .hostIPC, .securityContext, .volumes,
            (.containers[] | (.command + (.args // []) | sort),
              .volumeMounts, .securityContext, .livenessProbe, .readinessProbe, .startupProbe)]) |
          .[0] == .[1]' || exit 1
      done
  brokenBy: kubeloop ssh controlplane -- sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-scheduler.yaml
- name: The keys stay private
  say: On controlplane, a user other than root can read a copy or archive of a kubeconfig or of a private key.
  onNode:
    node: controlplane
    # The key in a backup of an expired kubeconfig opens nothing.
    run: |
      cd /etc/kubernetes
      keys=$(awk '/client-key-data:/ {print $2}' *.conf; echo 'PRIVATE KEY-----')
      files=$(find $(ls -d /* | grep -vxE '/(dev|proc|sys)') \
        -type d -user root ! -perm -001 -prune -o -type f '(' -perm -004 -o ! -user root ')' -print 2> /dev/null)
      for file in $(echo "$files" | grep -vE '^/usr/s?bin/'); do
        if tar -xOf "$file" 2> /dev/null | grep -qF "$keys"; then exit 1; fi
      done
      ! echo "$files" | xargs grep -lsF "$keys" | grep .
  brokenBy: kubeloop ssh controlplane -- install -m 644 /etc/kubernetes/admin.conf /etc/admin.conf
- name: No component is an administrator
  say: The scheduler, the controller manager or the kubelet of controlplane has an administrator's certificate.
  onNode:
    node: controlplane
    run: |
      ! for file in /etc/kubernetes/{scheduler,controller-manager,kubelet}.conf; do
        sed -n 's/.*client-certificate-data: //p' $file | base64 -d | openssl x509 -noout -subject
      done | grep -E 'system:masters|kubeadm:cluster-admins'
  brokenBy: kubeloop ssh controlplane -- cp /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf
- name: The components verify the API server
  say: A kubeconfig in /etc/kubernetes does not verify the server's certificate.
  onNode: {node: controlplane, run: '! grep -E "^ *insecure-skip-tls-verify: *true" /etc/kubernetes/*.conf'}
  brokenBy: >-
    kubeloop ssh controlplane -- kubectl --kubeconfig /etc/kubernetes/scheduler.conf
    config set-cluster kubernetes --insecure-skip-tls-verify
