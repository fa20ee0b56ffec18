apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: gateway-conditions
  description: Classes, listeners and routes say what is wrong with them, and recover.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply: {file: ../../../labs/route-with-a-gateway/files/gateway-api.yaml}
  - wait: {objects: customresourcedefinitions, condition: Established, count: 4, within: 30s}
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: team}}
  - wait: {object: serviceaccount/team/default, within: 30s}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: c, image: nicolaka/netshoot, command: [sleep, 1d]}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: team, labels: {app: web}}, spec: {containers: [{name: c, image: traefik/whoami}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: web, namespace: team}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {objects: pods, namespace: "*", condition: Ready, count: 2, within: 2m}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: default}
      spec:
        gatewayClassName: own
        listeners:
        - {name: http, protocol: HTTP, port: 80, hostname: "*.example.test"}
        - {name: https, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: site, namespace: team}]}}
        - {name: tcp, protocol: TCP, port: 5432}
        - {name: twin-1, protocol: HTTP, port: 81}
        - {name: twin-2, protocol: HTTP, port: 81}
  - sleep: 5s
  - assert: {object: gateway/default/edge, matches: {status: null}}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: {name: own}
      spec:
        controllerName: example.com/own
  - wait: {object: gatewayclass/own, condition: Accepted, within: 10s}
  - wait: {object: gateway/default/edge, condition: Programmed, within: 10s}
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: https, conditions: [{type: ResolvedRefs, reason: RefNotPermitted}]}]}}, within: 10s}
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: tcp, conditions: [{type: Accepted, reason: UnsupportedProtocol}]}]}}, within: 10s}
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: twin-2, conditions: [{type: Conflicted, reason: HostnameConflict}]}]}}, within: 10s}
  - wait: {reaches: {pod: client, to: "edge-own:81", blocked: true, reason: "has the same port and hostname"}, within: 5s}
  # Routes that no listener takes.
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: stranger, namespace: team}
      spec:
        parentRefs: [{name: edge, namespace: default}]
        rules: [{backendRefs: [{name: web, port: 80}]}]
  - wait: {object: httproute/team/stranger, matches: {status: {parents: [{conditions: [{type: Accepted, status: "False", reason: NotAllowedByListeners}]}]}}, within: 10s}
  - assert: {reaches: {pod: client, to: "http://www.example.test", blocked: true, reason: "HTTPRoute team/stranger is not accepted"}}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: astray, namespace: default}
      spec:
        parentRefs: [{name: edge, sectionName: none}]
        rules: [{backendRefs: [{name: web, port: 80}]}]
  - wait: {object: httproute/default/astray, matches: {status: {parents: [{conditions: [{type: Accepted, status: "False", reason: NoMatchingParent}]}]}}, within: 10s}
  - wait: {object: httproute/default/astray, matches: {status: {parents: [{conditions: [{type: ResolvedRefs, status: "False", reason: BackendNotFound}]}]}}, within: 10s}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: foreign, namespace: default}
      spec:
        parentRefs: [{name: edge, sectionName: http}]
        hostnames: [other.test]
  - wait: {object: httproute/default/foreign, matches: {status: {parents: [{conditions: [{type: Accepted, status: "False", reason: NoMatchingListenerHostname}]}]}}, within: 10s}
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: http, conditions: [{type: Accepted, reason: Accepted}], attachedRoutes: 0}]}}, within: 10s}
  # References into another namespace.
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: site, namespace: default}
      spec:
        parentRefs: [{name: edge}]
        rules: [{backendRefs: [{name: web, namespace: team, port: 80}]}]
  - wait: {object: httproute/default/site, matches: {status: {parents: [{conditions: [{type: ResolvedRefs, status: "False", reason: RefNotPermitted}]}]}}, within: 10s}
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: http, conditions: [{type: Accepted, reason: Accepted}], attachedRoutes: 1}]}}, within: 10s}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -o /dev/null -w '%{http_code}' www.example.test"], stdout: {contains: "500"}}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: services, namespace: team}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]
        to: [{group: "", kind: Service}]
  - wait: {object: httproute/default/site, matches: {status: {parents: [{conditions: [{type: ResolvedRefs, status: "True", reason: ResolvedRefs}]}]}}, within: 10s}
  - exec-in: {pod: client, command: [sh, -c, "curl -s www.example.test"], stdout: {contains: "Hostname: web"}}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: secrets, namespace: team}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: default}]
        to: [{group: "", kind: Secret}]
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: https, conditions: [{type: ResolvedRefs, reason: InvalidCertificateRef}]}]}}, within: 10s}
  - assert: {reaches: {pod: client, to: "https://www.example.test", blocked: true, reason: "Secret team/site does not exist"}}
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: site, namespace: team}
      stringData:
        tls.crt: |
          -----BEGIN CERTIFICATE-----
          MIIBXjCCAQWgAwIBAgIBATAKBggqhkjOPQQDAjAZMRcwFQYDVQQDDA4qLmV4YW1w
          bGUudGVzdDAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowGTEXMBUG
          A1UEAwwOKi5leGFtcGxlLnRlc3QwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS0
          vzcvbJcUvPDtVUH7NkYy+RpnE2FeKFHsATKtARV0UfKSJQePxm6qUaHDDHktg8ao
          z6SgEmtiTgGRlWdFcuMaozwwOjAZBgNVHREEEjAQgg4qLmV4YW1wbGUudGVzdDAd
          BgNVHQ4EFgQUNuLfGjRCGAXIE6E3nWF1zhmHqbEwCgYIKoZIzj0EAwIDRwAwRAIg
          Poser94AdTSMYKshS5SQV5ZfJXSGCTdLgVd2ZblfAkECIFC/ZqTFFfK4DPIJLtvo
          VZXTv/xdCQ2BicV6zeThf36I
          -----END CERTIFICATE-----
        tls.key: |
          -----BEGIN PRIVATE KEY-----
          MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgHIJhnQsP+uWcbnxo
          TE03nJS9DYCikUr9c2rXmrot7WuhRANCAAS0vzcvbJcUvPDtVUH7NkYy+RpnE2Fe
          KFHsATKtARV0UfKSJQePxm6qUaHDDHktg8aoz6SgEmtiTgGRlWdFcuMa
          -----END PRIVATE KEY-----
  - wait: {object: gateway/default/edge, matches: {status: {listeners: [{name: https, conditions: [{type: Programmed, reason: Programmed}]}]}}, within: 10s}
  - exec-in: {pod: client, command: [sh, -c, "curl -kv https://www.example.test 2>&1"], stdout: {contains: ["subject: CN=*.example.test", "Hostname: web"]}}
  - exec-in: {pod: client, command: [curl, -s, "http://www.example.test:443"], stdout: {contains: "400 The plain HTTP request was sent to HTTPS port"}}
  - exec-in: {pod: client, command: [wget, -O-, "http://www.example.test:443"], exitCode: 1, stderr: {contains: "400 Bad Request"}}
  - exec-in: {pod: client, command: [curl, -k, "https://www.example.test:80"], exitCode: 35, stderr: {contains: "wrong version number"}}
  - assert: {reaches: {pod: client, to: "http://www.example.test:443", blocked: true, reason: "port 443 of Gateway default/edge speaks only HTTPS"}}
  - assert: {reaches: {pod: client, to: "https://www.example.test:80", blocked: true, reason: "speaks only plain HTTP"}}
  - exec-in: {pod: client, command: [curl, -s, "http://172.18.255.200:443"], stdout: {contains: "400 The plain HTTP request"}}
  - exec-in: {pod: client, command: [curl, -s, "http://kubernetes.default:443/version"], stdout: {contains: "HTTP request to an HTTPS server"}}
  - exec-in: {pod: client, command: [sh, -c, "curl https://www.example.test"], exitCode: 60, stderr: {contains: "self-signed certificate"}}
  # Nothing is written while nothing changes, also after a restart.
  - component: {kill: controller-manager}
  - component: {start: controller-manager}
  - always: {object: gateway/default/edge, unchanged: [metadata.resourceVersion], for: 2m}
  - always: {object: httproute/default/site, unchanged: [metadata.resourceVersion], for: 2m}
  - sleep: 2m
  # An address of its own; the end of its class; new definitions.
  - patch: {object: gateway/default/edge, with: {spec: {addresses: [{value: 172.18.250.7}]}}}
  - wait: {object: gateway/default/edge, shows: {ADDRESS: 172.18.250.7}, within: 10s}
  - delete: {object: gatewayclass/own}
  - wait: {object: gateway/default/edge, condition: Programmed=False, within: 10s}
  - wait: {object: service/default/edge-own, absent: true, within: 10s}
  - delete: {objects: customresourcedefinitions}
  - sleep: 5m
  - apply: {file: ../../../labs/route-with-a-gateway/files/gateway-api.yaml}
  - wait: {objects: customresourcedefinitions, condition: Established, count: 4, within: 30s}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: again, namespace: default}
      spec:
        gatewayClassName: nginx
        listeners: [{name: http, protocol: HTTP, port: 80}]
  - wait: {object: gateway/default/again, condition: Programmed, within: 5s}
  - wait: {reaches: {pod: client, to: "again-nginx:80", blocked: true, reason: "no HTTPRoute on listener http"}, within: 5s}
  # A class that is left to another controller.
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: {name: theirs, annotations: {kubeloop.dev/controller: none}}
      spec: {controllerName: example.com/theirs}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: theirs}
      spec: {gatewayClassName: theirs, listeners: [{name: http, protocol: HTTP, port: 80}]}
  - sleep: 10s
  - assert: {object: gatewayclass/theirs, matches: {status: null}}
  - assert: {object: gateway/default/theirs, matches: {status: null}}
