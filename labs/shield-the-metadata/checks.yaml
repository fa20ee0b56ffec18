keepHealthy: true
checks:
- name: The pod web is kept away
  say: No policy keeps the pod web from the metadata server.
  points: 2
  reaches: {namespace: "{{ns}}", pod: web, to: "172.18.0.2:80", blocked: true, reason: NetworkPolicy}
- name: Other ports are closed too
  say: No policy keeps the pod db from another port of the metadata server.
  reaches: {namespace: "{{ns}}", pod: db, to: "172.18.0.2:8775", blocked: true, reason: NetworkPolicy}
- name: The DNS port is closed too
  say: No policy keeps the pod web from UDP port 53 of the metadata server.
  reaches: {namespace: "{{ns}}", pod: web, to: "172.18.0.2:53/UDP", blocked: true, reason: NetworkPolicy}
- name: The HTTPS port is closed too
  say: No policy keeps the pod web from port 443 of the metadata server.
  reaches: {namespace: "{{ns}}", pod: web, to: "172.18.0.2:443", blocked: true, reason: NetworkPolicy}
- name: Future pods are kept away
  say: No policy keeps a new pod without labels from the metadata server.
  points: 2
  reaches: {namespace: "{{ns}}", to: "172.18.0.2:80", blocked: true, reason: NetworkPolicy}
- name: The pod {{role}} still gets through
  say: The pod {{role}} cannot reach the metadata server.
  reaches: {namespace: "{{ns}}", pod: "{{role}}", to: "172.18.0.2:80"}
  brokenBy: kubectl -n {{ns}} label pod {{role}} role=other --overwrite
- name: The pod {{role}} gets through on any port
  say: The pod {{role}} cannot reach another port of the metadata server.
  reaches: {namespace: "{{ns}}", pod: "{{role}}", to: "172.18.0.2:8775"}
  brokenBy: kubectl -n {{ns}} label pod {{role}} role=none --overwrite
- name: Pods still reach each other
  say: Not every pod reaches the Service db.
  reaches: {namespace: "{{ns}}", selector: role, to: "db:6379"}
  brokenBy: kubectl -n {{ns}} delete service db
- name: Other namespaces still reach the pods
  say: A pod in another namespace cannot reach the Service db.
  reaches: {namespace: default, to: "db.{{ns}}:6379"}
  brokenBy: kubectl -n {{ns}} delete service db --ignore-not-found
- name: Pods still reach the internet
  say: Not every pod reaches the internet.
  reaches: {namespace: "{{ns}}", selector: role, to: "example.com:443"}
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: none}
    spec: {podSelector: {}, policyTypes: [Egress]}
    END
- name: Future pods reach the internet too
  say: A new pod without labels would not reach the internet, or not on every port.
  reaches: {namespace: "{{ns}}", to: "example.com:8443"}
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: unlabelled}
    spec: {podSelector: {matchExpressions: [{key: role, operator: DoesNotExist}]}, policyTypes: [Egress]}
    END
- name: Pods still reach the internet over UDP
  say: A pod can no longer reach the internet over UDP.
  reaches: {namespace: "{{ns}}", selector: role, to: "example.com:123/UDP"}
  brokenBy: |
    kubectl -n {{ns}} delete networkpolicies --all
    kubectl -n {{ns}} create -f - <<END
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: tcp}
    spec: {podSelector: {}, egress: [{ports: [{protocol: TCP}, {protocol: UDP, port: 53}]}]}
    END
- name: Pods still reach other machines
  say: Not every pod reaches the package mirror at 172.18.0.1.
  reaches: {namespace: "{{ns}}", selector: role, to: "172.18.0.1:80"}
  brokenBy: kubectl -n data-centre delete pod mirror
- name: Pods still reach the machine after the metadata server
  say: Not every pod reaches the package mirror at 172.18.0.3.
  reaches: {namespace: "{{ns}}", selector: role, to: "172.18.0.3:80"}
  brokenBy: kubectl -n data-centre delete pod second-mirror
- name: The pods are unchanged
  say: A pod of {{ns}} was changed or deleted.
  untouched: {objects: pods, namespace: "{{ns}}", allow: [spec.ephemeralContainers]}
  brokenBy: kubectl -n {{ns}} label pod web role={{role}} --overwrite
- name: The metadata server is unchanged
  say: The metadata server was changed or deleted.
  untouched: {objects: pods, namespace: data-centre}
  brokenBy: kubectl -n data-centre delete pod metadata
