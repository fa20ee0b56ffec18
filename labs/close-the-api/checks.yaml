checks:
- name: Strangers have no rights
  say: A binding still lets users without credentials read objects.
  cannot:
    user: "system:anonymous"
    groups: ["system:unauthenticated"]
    verb: [get, list]
    resource: [pods, configmaps, namespaces]
- name: Strangers get 401
  say: A request without credentials for /version or /api is not answered with 401.
  points: 2
  onNode:
    node: controlplane
    run: for path in version api; do curl -sk -o /dev/null -w '%{http_code} ' https://172.18.0.1:6443/$path; done
    matches: ^401 401
- name: Kubelets are kept to their nodes
  say: The kubelet of controlplane can change the node node-1.
  points: 2
  onNode:
    node: controlplane
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      curl -sk --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
        'https://172.18.0.1:6443/api/v1/nodes/node-1?dryRun=All' | grep -q 'is not allowed to modify node'
- name: The probes get answers
  say: The API server refuses a request without credentials for /livez or /readyz.
  onNode:
    node: controlplane
    run: |
      ! for path in livez readyz; do curl -sk https://172.18.0.1:6443/$path; done | grep -E 'Unauthorized|Forbidden'
  brokenBy: kubectl delete clusterrolebinding system:public-info-viewer
- name: The support keeps its rights
  say: The group support can no longer list pods.
  can: {user: somebody, groups: [support], verb: list, resource: pods}
  brokenBy: kubectl delete clusterrolebinding {{binding}}
