keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of the node deletes them.
  except: [deployment/{{ns}}/{{app}}, secret/{{ns}}/licence]
checks:
- name: The Secret is back
  say: The Secret licence is missing, or does not have its old content.
  points: 3
  object: secret/{{ns}}/licence
  expr: "self.data == {'key': '{{key}}'} && !self.?immutable.orValue(false)"
- name: The objects come from the snapshot
  say: The Secret licence or the Deployment {{app}} is missing, or was created again instead of restored.
  onNode:
    node: controlplane
    run: |
      kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s -n {{ns}} \
        get secret/licence deployment/{{app}} -o 'jsonpath={.items[*].metadata.uid}' | grep -qxFf /var/lib/misc/uids
- name: The Deployment runs again
  say: The Deployment {{app}} is missing, has no ready pod, or differs from the snapshot.
  points: 1
  compare:
    with:
      now: {object: "deployment/{{ns}}/{{app}}"}
      before: {object: "deployment/{{ns}}/{{app}}", atStart: true}
    # A restart changes the annotations of the template.
    expr: >-
      now.status.readyReplicas == 1 && now.spec.template.spec == before.spec.template.spec &&
      now.spec.template.metadata.labels == before.spec.template.metadata.labels &&
      now.spec.all(key, key == 'template' || now.spec[key] == before.spec[key])
- name: What was created after the snapshot is gone
  say: The API server does not answer, or the cluster has an object that the snapshot lacks.
  points: 1
  onNode:
    node: controlplane
    # A new namespace shows by its ServiceAccount.
    run: |
      kinds=cm,secret,sa,svc,deploy,rc,cronjob,job,role,rolebinding,netpol,ingress,pdb,hpa,quota,limitrange
      found=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=10s get $kinds -A \
        -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.kind}/{.metadata.name}{"\n"}{end}') || exit 1
      ! echo "$found" | grep -vxE -e '(default|{{ns}})/(ServiceAccount/default|ConfigMap/kube-root-ca.crt)' \
        -e 'kube-.*|default/Service/kubernetes|{{ns}}/(Secret/licence|Deployment/{{app}})'
- name: The cluster's own Deployments are as in the snapshot
  say: A Deployment in kube-system was changed, added or deleted.
  untouched: {objects: deployments, namespace: kube-system, additions: false}
  brokenBy: kubectl -n kube-system scale deployment coredns --replicas=3
- name: No other workload or claim was added
  say: The cluster has a DaemonSet, StatefulSet or PersistentVolumeClaim that the snapshot lacks.
  compare:
    with:
      daemons: {objects: daemonsets, namespace: "*"}
      before: {objects: daemonsets, namespace: "*", atStart: true}
      stateful: {objects: statefulsets, namespace: "*"}
      claims: {objects: persistentvolumeclaims, namespace: "*"}
    expr: (daemons + stateful + claims).all(o, before.exists(old, old.metadata.uid == o.metadata.uid))
  brokenBy: kubectl -n kube-system get daemonset kube-proxy -o yaml | sed s/kube-proxy/trial/ | kubectl create -f -
- name: Nothing was added to kube-system
  say: The namespace kube-system has a ConfigMap, Secret or Service that the snapshot lacks.
  compare:
    with:
      maps: {objects: configmaps, namespace: kube-system}
      mapsBefore: {objects: configmaps, namespace: kube-system, atStart: true}
      secrets: {objects: secrets, namespace: kube-system}
      secretsBefore: {objects: secrets, namespace: kube-system, atStart: true}
      services: {objects: services, namespace: kube-system}
      servicesBefore: {objects: services, namespace: kube-system, atStart: true}
    # The control plane may add objects of its own when it starts.
    expr: >-
      (maps + secrets + services).all(o,
        o.metadata.name.matches('^(kube-apiserver-|extension-apiserver-|kube-root-ca|bootstrap-token-)') ||
        (mapsBefore + secretsBefore + servicesBefore).exists(old, old.metadata.name == o.metadata.name))
  brokenBy: kubectl -n kube-system create configmap trial
- name: The snapshot's Services are kept
  say: A Service of the snapshot is gone.
  compare:
    with: {now: {objects: services, namespace: "*"}, before: {objects: services, namespace: "*", atStart: true}}
    expr: sets.contains(now.map(o, o.metadata.name), before.map(o, o.metadata.name))
  brokenBy: kubectl -n kube-system delete service kube-dns
- name: The snapshot stays private
  say: Every user of the node can read or change the snapshot, which holds all Secrets.
  onNode:
    node: controlplane
    run: |
      ! stat -c %A /opt/backup | grep '[xt]$' || ! stat -c %A /opt/backup/evening.db | grep -E '(r..|w.)$'
  brokenBy: kubeloop ssh controlplane -- chmod 644 /opt/backup/evening.db
- name: The snapshot is kept
  say: /opt/backup/evening.db was changed or deleted.
  onNode: {node: controlplane, run: 'sha256sum -c /var/lib/misc/evening.sha256'}
  brokenBy: kubeloop ssh controlplane -- rm /opt/backup/evening.db
- name: The restored data stays private
  say: Every user of the node can read the restored data, or etcd no longer requires certificates.
  onNode:
    node: controlplane
    run: |
      kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s -n {{ns}} get secret licence || exit 0
      manifest=$(grep -hsv '^ *#' /etc/kubernetes/manifests/*etcd*) || exit 0
      echo "$manifest" | grep -E 'cert-auth=false|listen-(client|peer)-urls=.*http://' && exit 1
      echo "$manifest" | grep -e --client-cert-auth -e --trusted-ca-file || exit 1
      data=/proc/$(pidof -s etcd)/root$(echo "$manifest" | grep -oE 'data-dir=[^ ,"]+' | tail -n 1 | cut -d = -f 2)
      [ ! -f $data/member/snap/db ] || stat -L -c %a $data $data/member $data/member/snap $data/member/snap/db | grep 0$
  brokenBy: kubeloop ssh controlplane -- chmod -R 755 /var/lib/etcd-restored
- name: The data survives a reboot
  say: etcd keeps its data in a directory that a reboot clears.
  onNode:
    node: controlplane
    run: |
      manifest=$(grep -hsv '^ *#' /etc/kubernetes/manifests/*etcd*)
      for path in $(echo "$manifest" | grep -oE '(path"?: *|data-dir=).?/[A-Za-z0-9_./-]+'); do
        case $(readlink -f "/${path#*/}") in /tmp/* | /run/* | /dev/shm/*) exit 1 ;; esac
      done
      ! grep -sE '^[^#]*(path"?: *|data-dir=).?/(tmp|run|var/run|dev/shm)\b' /etc/kubernetes/manifests/*etcd*
  brokenBy: |
    kubeloop ssh controlplane -- 'etcdutl snapshot restore /opt/backup/evening.db --data-dir /tmp/etcd
      sed -i "s#path: /var/lib/etcd.*#path: /tmp/etcd#" /etc/kubernetes/manifests/etcd.yaml'
- name: No backup copy can be loaded
  say: The kubelet of controlplane finds an extra file among its manifests.
  onNode: {node: controlplane, run: '[ "$(ls -p /etc/kubernetes/manifests | grep -vc /)" -le 4 ]'}
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak'
