# Who reaches what, and which rule decides (tests/kubelet-sim/reach_test.cpp). The first document is a cluster. Each of
# the others adds objects to it, and has rows: FROM TARGET => ANSWER: a part of the reason [ // a part of a step].
#
# Objects are given by name and spec. A Service's `endpoints` are the pods or addresses in its EndpointSlice.
namespaces: {default: {}, kube-system: {}, shop: {team: shop}, ops: {team: ops}}
nodes: {node-1: 172.18.0.1, node-2: 172.18.0.2, node-3: 172.18.0.3}
pods:
  client: {ip: 10.128.1.2, labels: {role: client}}
  api: {ip: 10.128.1.3, labels: {role: api, tier: back}}
  web: {ip: 10.128.2.2, nodeName: node-2, labels: {app: web}, listens: [8080, 9090, 5353/UDP, 6060/local],
        containers: [{ports: [{name: http, containerPort: 8080}, {name: metrics, containerPort: 9090, hostPort: 9100}]}]}
  db-0: {ip: 10.128.1.4, labels: {app: db, role: primary}, hostname: db-0, subdomain: db, listens: [5432]}
  db-1: {ip: 10.128.2.4, nodeName: node-2, labels: {app: db}, hostname: db-1, subdomain: db, listens: [5432]}
  db-2: {ip: 10.128.3.4, nodeName: node-3, labels: {app: db}, hostname: db-2, subdomain: db, state: unready}
  agent: {ip: 172.18.0.2, nodeName: node-2, hostNetwork: true, labels: {role: api}, listens: [7000]}
  far-agent: {ip: 172.18.0.3, nodeName: node-3, hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet, labels: {role: api}}
  shop/api: {ip: 10.128.3.5, nodeName: node-3, labels: {role: api}}
  shop/cart: {ip: 10.128.3.6, nodeName: node-3, labels: {app: cart}, listens: [80]}
  ops/api: {ip: 10.128.3.7, nodeName: node-3, labels: {role: api}}
services:
  kubernetes: {clusterIP: 10.96.0.1, ports: [{name: https, port: 443, targetPort: 6443}], endpoints: [172.18.255.254]}
  web: {clusterIP: 10.96.1.1, selector: {app: web}, endpoints: [web], externalIPs: [192.168.7.7],
        ports: [{name: http, port: 80, targetPort: http, nodePort: 30080}, {name: metrics, port: 9090},
                {name: dns, port: 53, targetPort: 5353, protocol: UDP}]}
  db: {clusterIP: None, selector: {app: db}, ports: [{name: sql, port: 5432}], endpoints: [db-0, db-1, db-2]}
  db-read: {clusterIP: 10.96.1.2, selector: {app: db}, ports: [{port: 5432}], endpoints: [db-0, db-1, db-2]}
  shop/cart: {clusterIP: 10.96.1.3, selector: {app: cart}, ports: [{port: 80}], endpoints: [shop/cart]}
---
about: names
services:
  basket: {type: ExternalName, externalName: cart.shop.svc.cluster.local}
  short: {type: ExternalName, externalName: cart.shop}
  search: {type: ExternalName, externalName: example.com}
  loop: {type: ExternalName, externalName: loop.default.svc.cluster.local}
  empty: {clusterIP: None, selector: {app: none}}
rows: |
  client web:80 => reached: pod default/web answers on port 8080 // web.default.svc.cluster.local is 10.96.1.1
  client WEB.default:80 => reached: pod default/web
  client web.default.svc:80 => reached: pod default/web
  client web.default.svc.cluster.local:80 => reached: pod default/web
  client web.default.svc.cluster.local.:80 => reached: pod default/web
  client web.:80 => refused: web is neither the name of a Service nor a public name
  client web.default.svc.cluster:80 => refused: neither the name of a Service
  client web.default.cluster.local:80 => refused: does not have the form SERVICE.NAMESPACE.svc.cluster.local
  client wbe:80 => refused: namespace default has no Service wbe
  client cart:80 => refused: namespace default has no Service cart; the one in shop is cart.shop
  client cart.shop:80 => reached: pod shop/cart
  client cart.ops:80 => refused: namespace ops has no Service cart
  client cart.nope.svc.cluster.local:80 => refused: namespace nope does not exist
  shop/api cart:80 => reached: pod shop/cart
  shop/- cart => reached: pod shop/cart
  client api:80 => refused: the name of a pod is not a DNS name
  client db:5432 => reached: pod default/db-0 // the headless Service default/db
  client db-1.db:5432 => reached: pod default/db-1
  shop/api db-0.db.default.svc.cluster.local:5432 => reached: pod default/db-0
  client db-2.db:5432 => refused: no ready pod of Service default/db has the hostname db-2
  client db:80 => refused: nothing is listening on port 80 in pod default/db-0, only on 5432
  client empty:80 => refused: the selector app=none of Service default/empty matches no pod
  client 10-128-2-2.default.pod:8080 => reached: pod default/web
  client 10-128-2-2.web:8080 => reached: pod default/web
  client web.default.pod.cluster.local:8080 => refused: the DNS name of a pod begins with its address
  client basket:80 => reached: pod shop/cart // Service default/basket is another name for cart.shop.svc
  client short:80 => refused: is another name for cart.shop, and cart.shop is neither
  client search:443 => reached: in the simulated internet
  client loop:80 => refused: the names lead in a circle
  client https://example.com => reached: in the simulated internet answers on port 443
  client https://kubernetes.default.svc => reached: the API server answers on port 6443
  client kube-dns.kube-system:53/UDP => reached: pod kube-system/coredns
  db-0 db-0:5432 => reached: pod default/db-0 // /etc/hosts says
---
about: a pod's own settings for names
pods:
  plain: {ip: 10.128.1.10, dnsPolicy: Default}
  own: {ip: 10.128.1.11, dnsPolicy: None, dnsConfig: {nameservers: [10.0.0.9, 10.96.0.10], searches: [shop.svc.cluster.local]}}
  lost: {ip: 10.128.1.12, dnsPolicy: None, dnsConfig: {nameservers: [10.0.0.9]}}
  alias: {ip: 10.128.1.13, hostAliases: [{ip: 10.96.1.3, hostnames: [other, web]}]}
  dots: {ip: 10.128.1.14, dnsConfig: {searches: [shop.svc.cluster.local], options: [{name: ndots, value: "1"}]}}
namespaces: {com: {}}
services:
  com/example: {clusterIP: 10.96.2.1, ports: [{port: 80}]}
rows: |
  plain web:80 => refused: knows only public names; the pod has dnsPolicy Default
  plain example.org:80 => reached: the simulated internet
  agent web:80 => refused: a pod with hostNetwork needs dnsPolicy ClusterFirstWithHostNet
  far-agent web:80 => reached: pod default/web
  own cart:80 => reached: pod shop/cart
  own web:80 => refused: namespace shop has no Service web
  lost web:80 => refused: DNS (10.0.0.9, port 53/UDP) is out of reach
  alias web:80 => reached: pod shop/cart // /etc/hosts says that web is 10.96.1.3
  dots cart:80 => reached: pod shop/cart
  dots example.com:80 => reached: the simulated internet
  client example.com:80 => refused: Service com/example has no selector
---
about: ports, selectors and readiness
pods:
  slow: {ip: 10.128.1.20, labels: {app: slow}, state: unready, listens: [80]}
  old: {ip: 10.128.1.21, labels: {app: old}, state: terminating, listens: [5432]}
  done: {ip: 10.128.1.22, labels: {app: done}, state: ended}
  new: {ip: "", state: unready}
services:
  typo: {clusterIP: 10.96.2.1, selector: {app: wbe}, ports: [{port: 80}]}
  narrow: {clusterIP: 10.96.2.2, selector: {app: web, tier: back}, ports: [{port: 80}]}
  abroad: {clusterIP: 10.96.2.3, selector: {app: cart}, ports: [{port: 80}]}
  slow: {clusterIP: 10.96.2.4, selector: {app: slow}, ports: [{port: 80}], endpoints: [slow]}
  drain: {clusterIP: 10.96.2.5, ports: [{port: 5432}], endpoints: [old]}
  rolling: {clusterIP: 10.96.2.6, ports: [{port: 5432}], endpoints: [old, db-1]}
  wrong-port: {clusterIP: 10.96.2.7, selector: {app: web}, ports: [{port: 80}], endpoints: [web]}
  wrong-name: {clusterIP: 10.96.2.8, selector: {app: web}, ports: [{port: 80, targetPort: www}]}
  late: {clusterIP: 10.96.2.9, selector: {app: web}, ports: [{port: 8080}]}
  manual: {clusterIP: 10.96.2.10, ports: [{port: 80}], endpoints: [198.51.100.7]}
  wide: {clusterIP: 10.96.2.11, ports: [{port: 5432}], endpoints: [db-0, db-1, web]}
  done: {clusterIP: 10.96.2.12, selector: {app: done}, ports: [{port: 80}]}
rows: |
  client 10.96.1.1:80 => reached: pod default/web // sends port 80 to 10.128.2.2:8080
  client web:metrics => reached: on port 9090
  client web:admin => refused: Service default/web has no port admin
  client web:8080 => refused: Service default/web has no port 8080, only 80, 9090, 53/UDP
  client web:53/UDP => reached: on port 5353/UDP
  client web:53 => refused: has no port 53,
  client web:80/UDP => refused: has no port 80/UDP
  client 10.128.2.2:8080 => reached: pod default/web
  client 10.128.2.2:http => refused: its port must be a number
  client 10.128.2.2:6060 => refused: listens on port 6060 only at 127.0.0.1
  web localhost:6060 => reached: pod default/web
  client localhost:8080 => refused: nothing is listening on port 8080 in pod default/client
  client 10.128.9.9:80 => refused: no pod, Service or node has the address 10.128.9.9
  client typo:80 => refused: the selector app=wbe of Service default/typo matches no pod
  client narrow:80 => refused: the selector app=web,tier=back of Service default/narrow matches no pod
  client abroad:80 => refused: the selector app=cart of Service default/abroad matches no pod
  client slow:80 => refused: Service default/slow has no ready endpoint: pod slow is not ready
  client 10.128.1.20:80 => reached: pod default/slow
  client db-read:5432 => reached: pod default/db-0 // one of 2 endpoints
  client drain:5432 => reached: pod default/old
  client rolling:5432 => reached: pod default/db-1 // its only usable endpoint
  client wrong-port:80 => refused: nothing is listening on port 80 in pod default/web, only on 8080
  client wrong-name:80 => refused: has the targetPort www, but pod web has no port of that name
  client late:8080 => refused: no EndpointSlice of Service default/late says so yet
  client manual:80 => reached: 198.51.100.7 in the simulated internet
  client wide:5432 => refused: (it works with 2 of 3 endpoints)
  client done:80 => refused: pod done has ended
  client 10.128.1.22:80 => refused: no pod, Service or node has the address
  done web:80 => refused: pod default/done has ended
  new web:80 => refused: pod default/new has no address yet
---
about: ports of nodes, and traffic policies
services:
  near: {clusterIP: 10.96.2.1, internalTrafficPolicy: Local, ports: [{port: 5432, nodePort: 30001}], endpoints: [db-0, db-1, db-2]}
  edge: {clusterIP: 10.96.2.2, externalTrafficPolicy: Local, ports: [{port: 8080, nodePort: 30002}], endpoints: [web]}
  close: {clusterIP: 10.96.2.3, trafficDistribution: PreferSameNode, ports: [{port: 5432}], endpoints: [db-0, db-1]}
rows: |
  client 172.18.0.3:30080 => reached: pod default/web // 30080 is a node port of Service default/web
  client node-1:30080 => reached: pod default/web
  client node-1:30081 => refused: node node-1 has no node port or host port 30081
  client node-1:80 => refused: node node-1 has no node port or host port 80
  client web:30080 => refused: has no port 30080
  agent localhost:30080 => reached: pod default/web
  client 192.168.7.7:80 => reached: pod default/web
  client node-2:9100 => reached: on port 9090 // 9100 is a host port of pod default/web
  client node-1:9100 => refused: no node port or host port 9100
  client node-2:7000 => reached: pod default/agent
  web near:5432 => reached: pod default/db-1
  shop/api near.default:5432 => refused: internalTrafficPolicy Local, and no ready endpoint on node-3
  shop/api node-3:30001 => reached: pod default/db-0
  client node-2:30002 => reached: pod default/web
  client node-3:30002 => refused: externalTrafficPolicy Local, and no ready endpoint on node-3
  client edge:8080 => reached: pod default/web
  web close:5432 => reached: pod default/db-1
  shop/api close.default:5432 => reached: pod default/db-0 // one of 2 endpoints
---
about: nothing may come in, with one exception
policies:
  deny-all: {policyTypes: [Ingress]}
  open: {podSelector: {matchLabels: {role: primary}}, policyTypes: [Ingress], ingress: [{}]}
rows: |
  client web:80 => refused: NetworkPolicy default/deny-all lets nothing in
  client 10.128.2.2:8080 => refused: lets nothing in
  client node-2:30080 => refused: lets nothing in
  web web.default:80 => reached: pod default/web
  client cart.shop:80 => reached: pod shop/cart
  client db-0.db:5432 => reached: NetworkPolicy default/open lets traffic in
  client db-read:5432 => refused: lets nothing in (it works with 1 of 2 endpoints)
  agent 10.128.2.2:8080 => reached: no NetworkPolicy keeps a node from its own pods
  client node-2:7000 => reached: pod default/agent
---
about: peers
policies:
  deny: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {matchLabels: {role: api}}}]}]}
  both: {podSelector: {matchLabels: {role: primary}}, policyTypes: [Ingress],
         ingress: [{from: [{podSelector: {matchLabels: {role: api}}, namespaceSelector: {matchLabels: {team: shop}}}]}]}
  either: {podSelector: {matchLabels: {app: db}, matchExpressions: [{key: role, operator: DoesNotExist}]}, policyTypes: [Ingress],
           ingress: [{from: [{podSelector: {matchLabels: {role: api}}}, {namespaceSelector: {matchLabels: {team: shop}}}]}]}
  shop/block: {policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: 10.128.1.0/24, except: [10.128.1.3/32]}}]}, {from: [{podSelector: {}}]}]}
rows: |
  client web:80 => refused: NetworkPolicy default/deny lets only pods with role=api in
  - web:80 => refused: lets only pods with role=api in
  api web:80 => reached: NetworkPolicy default/deny lets pods with role=api in
  shop/api web.default:80 => refused: lets only pods with role=api of namespace default in
  far-agent web:80 => refused: NetworkPolicy default/deny
  shop/api db-0.db.default:5432 => reached: lets pods with role=api of namespaces with team=shop in
  shop/cart db-0.db.default:5432 => refused: NetworkPolicy default/both
  api db-0.db:5432 => refused: NetworkPolicy default/both
  shop/cart db-1.db.default:5432 => reached: NetworkPolicy default/either
  api db-1.db:5432 => reached: lets pods with role=api or pods of namespaces with team=shop in
  ops/api db-1.db.default:5432 => refused: NetworkPolicy default/either
  client cart.shop:80 => reached: lets 10.128.1.0/24 except 10.128.1.3/32 in
  api cart.shop:80 => refused: lets only 10.128.1.0/24 except 10.128.1.3/32 in, and pods of namespace shop in
  shop/api cart:80 => reached: NetworkPolicy shop/block
---
about: the ports of a policy are those of the pod
policies:
  a: {policyTypes: [Ingress], ingress: [{ports: [{port: 80}, {port: metrics}]}], egress: [{ports: [{port: 1}]}]}
  b: {policyTypes: [Ingress], ingress: [{from: [{namespaceSelector: {}}], ports: [{port: 5000, endPort: 5432}]}]}
  c: {policyTypes: [Ingress], ingress: [{from: [{podSelector: {matchExpressions: [{key: tier, operator: In, values: [back]}]}}], ports: [{protocol: UDP}]}]}
rows: |
  client web:80 => refused: NetworkPolicy default/a lets only traffic in on port 80 or port metrics; NetworkPolicy default/b
  client web:9090 => reached: NetworkPolicy default/a
  client db:9090 => refused: NetworkPolicy default/a
  ops/api db.default:5432 => reached: lets pods of any namespace in on ports 5000-5432
  client db:5433 => refused: NetworkPolicy default/b
  far-agent db:5432 => refused: NetworkPolicy default/b
  client web:53/UDP => refused: NetworkPolicy default/c
  api web:53/UDP => reached: lets pods with tier in (back) in on any UDP port
---
about: egress, and the DNS that people forget
policies:
  to-web: {policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: web}}}]}]}
  dns: {podSelector: {matchLabels: {role: api}}, policyTypes: [Egress],
        egress: [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}],
                  ports: [{port: 53, protocol: UDP}]}]}
  tcp-dns: {podSelector: {matchLabels: {app: db}}, policyTypes: [Egress], egress: [{ports: [{port: 53}]}]}
  shop/outside: {policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]},
                 {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.128.0.0/9]}}]}]}
  ops/closed: {policyTypes: [Ingress, Egress]}
rows: |
  client web:80 => refused: DNS (10.96.0.10, port 53/UDP) is out of reach: NetworkPolicy default/to-web lets only traffic out to pods with app=web
  client 10.96.1.1:80 => reached: NetworkPolicy default/to-web lets traffic out to pods with app=web
  api web:80 => reached: NetworkPolicy default/to-web
  api db:5432 => refused: NetworkPolicy default/to-web lets only
  api example.com:443 => refused: NetworkPolicy default/to-web lets only
  api kubernetes:443 => refused: NetworkPolicy default/to-web lets only
  db-0 web:80 => refused: is out of reach: NetworkPolicy default/tcp-dns lets only traffic out on port 53;
  shop/api example.com:443 => reached: lets traffic out to 0.0.0.0/0 except 10.128.0.0/9
  shop/api cart:80 => refused: NetworkPolicy shop/outside
  ops/api 10.96.1.1:80 => refused: NetworkPolicy ops/closed lets nothing out
  far-agent db:5432 => reached: pod default/db-0
---
about: Ingresses
ingresses:
  site:
    rules:
      - host: site.test
        http:
          paths:
            - {path: /app/, pathType: Prefix, backend: &web {service: {name: web, port: {number: 80}}}}
            - {path: /app/stats, pathType: Prefix, backend: &metrics {service: {name: web, port: {name: metrics}}}}
            - {path: /app/stats, pathType: Exact, backend: &db {service: {name: db, port: {number: 5432}}}}
            - {path: /img, pathType: ImplementationSpecific, backend: *web}
            - {path: /cart, pathType: Prefix, backend: &cart {service: {name: cart, port: {number: 80}}}}
            - {path: /port, pathType: Prefix, backend: {service: {name: web, port: {number: 8080}}}}
      - {host: "*.site.test", http: {paths: [{path: /, pathType: Prefix, backend: *metrics}]}}
      - {host: www.site.test, http: {paths: [{path: /, pathType: Prefix, backend: *web}]}}
      - {http: {paths: [{path: /any, pathType: Prefix, backend: *web}]}}
  rewrite:
    annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$2}
    defaultBackend: *metrics
    rules: [{host: api.test, http: {paths: [{path: "/v1(/|$)(.*)", pathType: ImplementationSpecific, backend: *web}]}}]
  shop/cart:
    rules: [{host: cart.test, http: {paths: [{path: /, pathType: Prefix, backend: *cart}]}}]
policies:
  shop/own: {policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}]}]}
  front: {policyTypes: [Ingress], ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress-nginx}}}]}]}
rows: |
  client http://site.test/app => reached: on port 8080; NetworkPolicy default/front // the rule site.test/app/ of Ingress default/site
  client https://site.test/app/x?y=1 => reached: on port 8080
  client http://site.test/apple => refused: no Ingress has a rule for site.test/apple
  client http://site.test/app/stats/ => reached: on port 9090
  client http://site.test/app/stats => reached: pod default/db-0
  client http://site.test/imgs => reached: on port 8080
  client http://site.test/cart => refused: Service default/cart does not exist
  client http://site.test/port => refused: Service default/web has no port 8080
  client http://site.test/any => refused: no Ingress has a rule
  client http://site.test:8080/app => refused: the Ingress controller listens only on 80 and 443
  client http://a.site.test => reached: on port 9090
  client http://www.site.test => reached: on port 8080
  client http://a.b.site.test => refused: neither the name of a Service
  client http://node-1/any => reached: on port 8080
  client http://api.test/v1/users => reached: on port 8080 // to Service default/web as /users
  client http://api.test/v12 => reached: on port 9090 // the default backend of Ingress default/rewrite
  shop/api http://cart.test => refused: NetworkPolicy shop/own lets only pods of namespace shop in (the client is the Ingress controller
---
about: the classes and annotations of Ingresses
ingressClasses: {traefik: {controller: traefik.io/ingress-controller}}
ingresses:
  typo: {ingressClassName: ngnix, rules: [{host: typo.test, http: &toWeb {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
  old-typo: {annotations: {kubernetes.io/ingress.class: ngnix}, rules: [{host: old.test, http: *toWeb}]}
  other: {ingressClassName: traefik, rules: [{host: other.test, http: *toWeb}]}
  secure: {ingressClassName: nginx, tls: [{hosts: [secure.test], secretName: gone}], rules: [{host: secure.test, http: *toWeb}]}
  moved: {annotations: {nginx.ingress.kubernetes.io/permanent-redirect: "https://example.com$request_uri"}, rules: [{host: moved.test, http: *toWeb}]}
  rooted: {annotations: {nginx.ingress.kubernetes.io/app-root: /app}, rules: [{host: rooted.test, http: *toWeb}]}
  guarded: {annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: "10.128.3.0/24, 10.128.1.3"}, rules: [{host: guarded.test, http: *toWeb}]}
  main: {rules: [{host: split.test, http: *toWeb}, {host: half.test, http: *toWeb}, {host: whole.test, http: *toWeb}]}
  lonely: {annotations: {nginx.ingress.kubernetes.io/canary: "true"}, rules: [{host: lonely.test, http: *toWeb}]}
  whole:
    annotations: {nginx.ingress.kubernetes.io/canary: "true", nginx.ingress.kubernetes.io/canary-weight: "100"}
    rules: [{host: whole.test, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 9090}}}}]}}]
  split:
    annotations: {nginx.ingress.kubernetes.io/canary: "true", nginx.ingress.kubernetes.io/canary-weight: "100"}
    rules: [{host: split.test, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: gone, port: {number: 80}}}}]}}]
  shop/half:
    annotations: {nginx.ingress.kubernetes.io/canary: "true", nginx.ingress.kubernetes.io/canary-weight: "50"}
    rules: [{host: half.test, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: cart, port: {number: 80}}}}]}}]
policies:
  shop/closed: {policyTypes: [Ingress]}
rows: |
  client http://typo.test => refused: no controller serves Ingress default/typo: its IngressClass ngnix does not exist
  client http://old.test => refused: its IngressClass ngnix does not exist
  client http://other.test => reached: on port 8080
  client http://secure.test/a => reached: on port 8080 // Ingress default/secure redirects to https://secure.test/a with 308
  client https://secure.test => reached: on port 8080 // fake certificate for secure.test: Secret default/gone does not exist
  client http://moved.test/a?b => reached: redirects to https://example.com/a?b with 301
  client http://rooted.test => reached: redirects to http://rooted.test/app with 302
  client http://rooted.test/app => reached: on port 8080
  client http://guarded.test => refused: allows only 10.128.3.0/24, 10.128.1.3, and the client is 10.128.1.2
  api http://guarded.test => reached: on port 8080
  shop/api http://guarded.test => reached: on port 8080
  client http://lonely.test => refused: Ingress default/lonely is a canary, and no other Ingress has the same rule
  client http://whole.test => reached: on port 9090 // like 100 of 100 requests
  client http://split.test => reached: on port 8080 // is passed over: Service default/gone does not exist
  client http://half.test => refused: (it works with 1 of 2 endpoints)
---
about: public names
namespaces: {qa: {}}
rows: |
  client www.example.ch:80 => reached: the simulated internet
  client pkg.go.dev:443 => reached: the simulated internet
  client charts.example.cloud:443 => reached: the simulated internet
  client web.io:443 => reached: the simulated internet
  client printer.local:80 => refused: neither the name of a Service nor a public name
  client example.invalid:80 => refused: neither the name of a Service nor a public name
  client crat.shop:80 => refused: namespace shop has no Service crat
  client wbe.qa:80 => refused: namespace qa has no Service wbe
  client web.dev:80 => refused: neither the name of a Service nor a public name
  client db-2.db:5432 => refused: no ready pod of Service default/db has the hostname db-2
  client mq-0.mq:5672 => refused: neither the name of a Service nor a public name
