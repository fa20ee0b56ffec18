apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: gateway-requests
  description: The rules of HTTPRoutes take precedence, filter and split as the Gateway API says.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply: {file: ../../../labs/route-with-a-gateway/files/gateway-api.yaml}
  - wait: {objects: customresourcedefinitions, condition: Established, count: 4, within: 30s}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: c, image: nicolaka/netshoot, command: [sleep, 1d]}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default, labels: {app: a}}, spec: {containers: [{name: c, image: traefik/whoami}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: a, namespace: default}, spec: {selector: {app: a}, ports: [{port: 80}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: b, namespace: default, labels: {app: b}}, spec: {containers: [{name: c, image: traefik/whoami}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: b, namespace: default}, spec: {selector: {app: b}, ports: [{port: 80}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: c, namespace: default, labels: {app: c}}, spec: {containers: [{name: c, image: traefik/whoami}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: c, namespace: default}, spec: {selector: {app: c}, ports: [{port: 80}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: copy, namespace: default, labels: {app: copy}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: copy, namespace: default}, spec: {selector: {app: copy}, ports: [{port: 80}]}}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: empty, namespace: default}, spec: {selector: {app: empty}, ports: [{port: 80}]}}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: default}
      spec:
        gatewayClassName: nginx
        listeners:
        - {name: http, protocol: HTTP, port: 80}
        - {name: only, protocol: HTTP, port: 80, hostname: only.shop.test}
        - {name: high, protocol: HTTP, port: 8080}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop, namespace: default}
      spec:
        parentRefs: [{name: edge, sectionName: http}, {name: edge, port: 8080}]
        hostnames: ["*.shop.test"]
        rules:
        - {backendRefs: [{name: a, port: 80}]}
        - {matches: [{path: {value: /api}}], backendRefs: [{name: b, port: 80}]}
        - {matches: [{path: {type: Exact, value: /api}}], backendRefs: [{name: c, port: 80}]}
        - {matches: [{path: {value: /m}, queryParams: [{name: v, value: "2"}]}], backendRefs: [{name: b, port: 80}]}
        - {matches: [{path: {value: /m}, headers: [{name: x-v, type: RegularExpression, value: "[0-9]+"}]}], backendRefs: [{name: c, port: 80}]}
        - {matches: [{path: {value: /m}, method: POST}], backendRefs: [{name: a, port: 80}]}
        - matches: [{path: {value: /old}}]
          filters:
          - {type: URLRewrite, urlRewrite: {hostname: inner.test, path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}
          - {type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: X-Set, value: one}], add: [{name: X-Add, value: two}], remove: [X-Gone]}}
          - {type: ResponseHeaderModifier, responseHeaderModifier: {add: [{name: X-Back, value: three}]}}
          - {type: RequestMirror, requestMirror: {backendRef: {name: copy, port: 80}}}
          backendRefs: [{name: a, port: 80}]
        - matches: [{path: {value: /moved}}]
          filters: [{type: RequestRedirect, requestRedirect: {statusCode: 301, path: {type: ReplacePrefixMatch, replacePrefixMatch: /api}}}]
        - matches: [{path: {value: /split}}]
          backendRefs: [{name: a, port: 80, weight: 9}, {name: b, port: 80}, {name: c, port: 80, weight: 0}]
        - {matches: [{path: {value: /half}}], backendRefs: [{name: a, port: 80}, {name: missing, port: 80}]}
        - {matches: [{path: {value: /none}}]}
        - {matches: [{path: {value: /empty}}], backendRefs: [{name: empty, port: 80}]}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: vip, namespace: default}
      spec:
        parentRefs: [{name: edge, sectionName: http}]
        hostnames: [vip.shop.test]
        rules: [{backendRefs: [{name: c, port: 80}]}]
  - wait: {objects: pods, namespace: "*", condition: Ready, count: 5, within: 2m}
  - wait: {object: gateway/default/edge, shows: {CLASS: nginx, ADDRESS: 172.18.240.1, PROGRAMMED: "True"}, within: 30s}
  - wait: {reaches: {pod: client, to: "http://www.shop.test/"}, within: 10s}
  # Hosts and paths.
  - exec-in: {pod: client, command: [sh, -c, "curl -s www.shop.test/apiary"], stdout: {contains: "Hostname: a"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s a.b.shop.test/api/x"], stdout: {contains: "Hostname: b"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s www.shop.test:8080/api"], stdout: {contains: "Hostname: c"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s vip.shop.test/api/x"], stdout: {contains: "Hostname: c"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -o /dev/null -w '%{http_code}' 172.18.240.1"], stdout: {contains: "404"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -o /dev/null -w '%{http_code}' only.shop.test"], stdout: {contains: "404"}}
  # A method counts before headers, and those before the query.
  - exec-in: {pod: client, command: [sh, -c, "curl -s 'www.shop.test/m?v=2'"], stdout: {contains: "Hostname: b"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -H 'X-V: 12' 'www.shop.test/m?v=2'"], stdout: {contains: "Hostname: c"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -H 'X-V: 1x' 'www.shop.test/m?v=2'"], stdout: {contains: "Hostname: b"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -d x -H 'X-V: 12' www.shop.test/m"], stdout: {contains: "Hostname: a"}}
  # Filters.
  - exec-in: {pod: client, command: [sh, -c, "curl -si -H 'X-Add: one' -H 'X-Gone: x' 'www.shop.test/old/page?q=1' | tee /tmp/out; ! grep -q X-Gone /tmp/out"], stdout: {contains: ["GET /page?q=1 ", "Host: inner.test", "X-Set: one", "X-Add: one,two", "X-Back: three"]}}
  - wait: {logs: {pod: copy, contains: "GET /page?q=1"}, within: 5s}
  - exec-in: {pod: client, command: [sh, -c, "curl -si www.shop.test:8080/moved/x"], stdout: {contains: [" 301 ", "Location: http://www.shop.test:8080/api/x"]}}
  # Weights and invalid backends.
  - exec-in:
      pod: client
      command: [sh, -c, "for i in $(seq 200); do curl -s www.shop.test/split | grep Hostname; done | sort | uniq -c | xargs"]
      stdout: {matches: "^1[6-9][0-9] Hostname: a [0-9]+ Hostname: b\\s*$"}
  - assert: {reaches: {pod: client, to: "http://www.shop.test/half", blocked: true, reason: "Service default/missing does not exist (it works with 1 of 2"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -o /dev/null -w '%{http_code}' www.shop.test/none"], stdout: {contains: "500"}}
  - exec-in: {pod: client, command: [sh, -c, "curl -s -o /dev/null -w '%{http_code}' www.shop.test/empty"], stdout: {contains: "503"}}
  # The proxy is a pod of its namespace, and has a node port.
  - patch: {object: service/default/edge-nginx, with: {spec: {ports: [{port: 80, nodePort: 30080}]}}}
  - sleep: 1s
  - exec-in: {pod: client, command: [sh, -c, "curl -s -H 'Host: www.shop.test' node-1:30080"], stdout: {contains: "Hostname: a"}}
  - apply: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: a}}}}
  - wait: {reaches: {pod: client, to: "http://www.shop.test/", blocked: true, reason: "the client is the Gateway's proxy"}, within: 5s}
