# Services, ingresses and network policies.
# The smallest service.
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
# Several ports, which lead to named ports of the pods.
apiVersion: v1
kind: Service
metadata: {name: named-ports}
spec:
  selector: {app: web}
  ports:
  - {name: http, port: 80, targetPort: web, appProtocol: http}
  - {name: dns, port: 53, targetPort: 5353, protocol: UDP}
---
# A port of each node.
apiVersion: v1
kind: Service
metadata: {name: node-port}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
---
# An address outside the cluster, which keeps the addresses of the clients.
apiVersion: v1
kind: Service
metadata: {name: load-balancer}
spec:
  type: LoadBalancer
  loadBalancerClass: example.com/balancer
  loadBalancerSourceRanges: [192.0.2.0/24]
  externalTrafficPolicy: Local
  selector: {app: web}
  ports: [{port: 443}]
---
# No address of its own: the name leads to the pods, ready or not.
apiVersion: v1
kind: Service
metadata: {name: members}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: members}, ports: [{port: 5432}]}
---
# Another name for a server outside.
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: ExternalName, externalName: db.example.com}
---
# A service without pods, and its addresses.
apiVersion: v1
kind: Service
metadata: {name: by-hand}
spec: {ports: [{name: db, port: 5432}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: by-hand-1, labels: {kubernetes.io/service-name: by-hand}}
addressType: IPv4
ports: [{name: db, protocol: TCP, port: 5432}]
endpoints:
- {addresses: [192.0.2.10], conditions: {ready: true}, zone: a}
- {addresses: [192.0.2.11], hostname: second, conditions: {ready: false}}
---
# The same client always reaches the same pod.
apiVersion: v1
kind: Service
metadata: {name: sticky}
spec:
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 600}}
  selector: {app: web}
  ports: [{port: 80}]
---
# Pods near the client first, only pods of its node, and addresses that lead here from outside.
apiVersion: v1
kind: Service
metadata: {name: near}
spec: {trafficDistribution: PreferClose, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: same-node}
spec: {internalTrafficPolicy: Local, selector: {app: agent}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: external-addresses}
spec: {externalIPs: [198.51.100.32], selector: {app: web}, ports: [{port: 80}]}
---
# IPv4 and IPv6, where the cluster has both.
apiVersion: v1
kind: Service
metadata: {name: both-families}
spec: {ipFamilyPolicy: PreferDualStack, selector: {app: web}, ports: [{port: 80}]}
---
# More addresses for services.
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: more}
spec: {cidrs: [10.250.0.0/24]}
---
# Who carries out ingresses, if they do not say.
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: usual, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: example.com/ingress}
---
# All requests go to one service.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: one-service}
spec: {ingressClassName: usual, defaultBackend: {service: {name: web, port: {number: 80}}}}
---
# Paths lead to different services.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: paths}
spec:
  ingressClassName: usual
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /cart, pathType: Prefix, backend: {service: {name: cart, port: {name: http}}}}
      - {path: /about, pathType: Exact, backend: {service: {name: web, port: {number: 80}}}}
---
# Names lead to different services; one of them uses TLS.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: hosts}
spec:
  ingressClassName: usual
  tls: [{hosts: [pay.example.com], secretName: certificate}]
  rules:
  - host: pay.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: pay, port: {number: 443}}}}]}
  - host: "*.shops.example.com"
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
# Files from a store instead of a service.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: files}
spec:
  ingressClassName: usual
  rules:
  - http:
      paths:
      - path: /icons
        pathType: ImplementationSpecific
        backend: {resource: {apiGroup: example.com, kind: Bucket, name: icons}}
---
# Nothing may come in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nothing-in}
spec: {podSelector: {}, policyTypes: [Ingress]}
---
# Nothing may go out.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nothing-out}
spec: {podSelector: {}, policyTypes: [Egress]}
---
# Everything may come in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: all-in}
spec: {podSelector: {matchLabels: {public: "yes"}}, ingress: [{}], policyTypes: [Ingress]}
---
# Only some pods, and only on one port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: database}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress:
  - from:
    - namespaceSelector: {matchLabels: {team: shop}}
      podSelector: {matchExpressions: [{key: tier, operator: NotIn, values: [test]}]}
    - ipBlock: {cidr: 172.17.0.0/16, except: [172.17.1.0/24]}
    ports: [{protocol: TCP, port: 5432}]
---
# A range of ports outside.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: port-range}
spec:
  podSelector: {matchLabels: {app: voice}}
  policyTypes: [Egress]
  egress: [{to: [{ipBlock: {cidr: 10.0.0.0/24}}], ports: [{protocol: UDP, port: 32000, endPort: 32768}]}]
