apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubeadm-coredns
  description: In a kubeadm cluster, names resolve as the pods of CoreDNS and their Corefile say.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1, kubeadm: true}
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: c, image: nicolaka/netshoot, command: [sleep, 1d]}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default, labels: {app: web}}, spec: {containers: [{name: c, image: traefik/whoami}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: web, namespace: default}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {objects: pods, condition: Ready, count: 2, within: 2m}
  - wait: {reaches: {pod: client, to: "web:80"}, within: 1m}
  - exec-in: {pod: client, command: [sh, -c, "nslookup 10.96.0.10"], stdout: {contains: "kube-dns.kube-system.svc.cluster.local"}}
  - assert: {reaches: {pod: client, to: "example.com:80"}}
  - assert: {reaches: {pod: client, to: "node-1:80", blocked: true, reason: "node node-1 has no node port"}}
  # It reloads a good file, and keeps running with a bad one.
  - patch:
      object: configmap/kube-system/coredns
      with:
        data:
          Corefile: |
            .:53 {
              log
              reload
              rewrite name shop.test web.default.svc.cluster.local
              rewrite name regex (.*)\.apps\.test {1}.default.svc.cluster.local answer auto
              hosts {
                192.0.2.7 printer.office
                fallthrough
              }
              kubernetes cluster.local second.local
              forward . 8.8.8.8
            }
            corp.test {
              forward . 10.0.0.53
            }
            near.test {
              forward . 127.0.0.1:1053
            }
            near.test:1053 {
              hosts {
                192.0.2.8 db.near.test
              }
            }
  - wait: {reaches: {pod: client, to: "web.default.svc.second.local:80"}, within: 100s}
  - sleep: 100s
  - assert: {reaches: {pod: client, to: "shop.test:80"}}
  - assert: {reaches: {pod: client, to: "web.apps.test:80"}}
  - exec-in: {pod: client, command: [sh, -c, "dig +short printer.office"], stdout: {contains: "192.0.2.7"}}
  - exec-in: {pod: client, command: [sh, -c, "dig +short db.near.test"], stdout: {contains: "192.0.2.8"}}
  - wait: {logs: {namespace: kube-system, selector: k8s-app=kube-dns, contains: "\"A IN printer.office. udp"}, within: 5s}
  - exec-in: {pod: client, command: [sh, -c, "nslookup www.near.test."], exitCode: 1, stdout: {contains: "SERVFAIL"}}
  - assert: {reaches: {pod: client, to: "db.corp.test.:80", blocked: true, reason: "forwards db.corp.test to 10.0.0.53:53"}}
  - assert: {reaches: {pod: client, to: "10-128-0-2.default.pod.cluster.local:80", blocked: true, reason: "lacks `pods insecure`"}}
  - patch:
      object: configmap/kube-system/coredns
      with:
        data:
          Corefile: |
            .:53 {
              kubernets
            }
  - wait: {logs: {namespace: kube-system, selector: k8s-app=kube-dns, contains: "reload failed: /etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'kubernets'"}, within: 100s}
  - assert: {reaches: {pod: client, to: "web:80"}}
  # New pods crash with it.
  - delete: {objects: pods, namespace: kube-system, selector: k8s-app=kube-dns}
  - sleep: 1m
  - assert: {reaches: {pod: client, to: "web:80", blocked: true, reason: "Service kube-system/kube-dns has no ready endpoint"}}
  - exec-in: {pod: client, command: [sh, -c, "nslookup web"], exitCode: 1, stdout: {contains: "timed out"}}
  - patch:
      object: configmap/kube-system/coredns
      with:
        data:
          Corefile: |
            .:53 {
              forward . /etc/resolv.conf
            }
  - sleep: 1s
  - delete: {objects: pods, namespace: kube-system, selector: k8s-app=kube-dns}
  - sleep: 10s
  - assert: {reaches: {pod: client, to: "example.com:80"}}
  - assert: {reaches: {pod: client, to: "web:80", blocked: true, reason: "has no plugin kubernetes with the zone cluster.local"}}
  - patch:
      object: configmap/kube-system/coredns
      with:
        data:
          Corefile: |
            cluster.local {
              kubernetes
            }
  - sleep: 1s
  - delete: {objects: pods, namespace: kube-system, selector: k8s-app=kube-dns}
  - sleep: 10s
  - assert: {reaches: {pod: client, to: "web:80"}}
  - exec-in: {pod: client, command: [sh, -c, "nslookup example.com"], exitCode: 1, stdout: {contains: "REFUSED"}}
  # Policies, and the Service.
  - apply: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: kube-system}, spec: {podSelector: {}}}
  - wait: {reaches: {pod: client, to: "web:80", blocked: true, reason: "NetworkPolicy kube-system/deny lets nothing in"}, within: 5s}
  - delete: {object: networkpolicy/kube-system/deny}
  - patch:
      object: configmap/kube-system/coredns
      with:
        data:
          Corefile: |
            .:53 {
              loop
              forward . 10.96.0.10
            }
  - sleep: 1s
  - delete: {objects: pods, namespace: kube-system, selector: k8s-app=kube-dns}
  - sleep: 10s
  - wait: {logs: {namespace: kube-system, selector: k8s-app=kube-dns, contains: "plugin/loop: Loop"}, within: 5s}
  - scale: {object: deployment/kube-system/coredns, replicas: 0}
  - wait: {reaches: {pod: client, to: "web:80", blocked: true, reason: "matches no pod"}, within: 1m}
  - delete: {object: service/kube-system/kube-dns}
  - wait: {reaches: {pod: client, to: "web:80", blocked: true, reason: "no Service has the address 10.96.0.10"}, within: 5s}
