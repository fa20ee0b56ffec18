checks:
- name: The snapshot is sound
  say: The node controlplane has no sound snapshot in /opt/backup/{{name}}.db.
  points: 3
  onNode: {node: controlplane, run: 'etcdutl snapshot status /opt/backup/{{name}}.db'}
- name: You know its revision
  say: /opt/backup/revision.txt does not have the revision of that snapshot.
  points: 1
  onNode:
    node: controlplane
    run: |
      said=$(tr -d ' \n' < /opt/backup/revision.txt)
      etcdutl snapshot status /opt/backup/{{name}}.db -w json | grep -F "\"revision\":$said,"
- name: etcd demands certificates
  say: The manifest of etcd no longer demands certificates from clients.
  onNode: {node: controlplane, run: 'grep -E "^ *- --client-cert-auth(=true)?$" /etc/kubernetes/manifests/etcd.yaml'}
  brokenBy: kubeloop ssh controlplane -- sed -i s/--client-cert-auth=true/--client-cert-auth=false/ /etc/kubernetes/manifests/etcd.yaml
