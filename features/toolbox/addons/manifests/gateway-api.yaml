# Short definitions of four kinds of the Gateway API, with the fields that kubeloop's controller reads.
# They check less than the official ones, which work here too.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, shortened for practice"}
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: {kind: GatewayClass, plural: gatewayclasses, shortNames: [gc], categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Controller, type: string, jsonPath: .spec.controllerName}
    - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: A sort of Gateway, and the controller that runs it.
        required: [spec]
        properties:
          spec:
            type: object
            required: [controllerName]
            properties:
              controllerName: {type: string}
              description: {type: string}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, shortened for practice"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: Gateway, plural: gateways, shortNames: [gtw], categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
    - {name: Address, type: string, jsonPath: ".status.addresses[*].value"}
    - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: An address at which requests enter the cluster.
        required: [spec]
        properties:
          spec:
            type: object
            required: [gatewayClassName, listeners]
            properties:
              gatewayClassName: &text {type: string}
              addresses:
                type: array
                items: {type: object, properties: {type: {type: string, default: IPAddress}, value: *text}}
              listeners:
                type: array
                minItems: 1
                maxItems: 64
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name, port, protocol]
                  properties:
                    name: *text
                    hostname: {type: string, description: "May begin with *. Without it, all hosts."}
                    port: {type: integer, minimum: 1, maximum: 65535}
                    protocol: {type: string, description: HTTP or HTTPS}
                    tls:
                      type: object
                      properties:
                        mode: {type: string, enum: [Terminate, Passthrough], default: Terminate}
                        certificateRefs:
                          type: array
                          items:
                            type: object
                            required: [name]
                            properties:
                              group: {type: string, default: ""}
                              kind: {type: string, default: Secret}
                              namespace: *text
                              name: *text
                    allowedRoutes:
                      type: object
                      default: {namespaces: {from: Same}}
                      properties:
                        kinds:
                          type: array
                          items: {type: object, required: [kind], properties: {group: *text, kind: *text}}
                        namespaces:
                          type: object
                          properties:
                            from: {type: string, enum: [Same, All, Selector], default: Same}
                            selector: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, shortened for practice"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: HTTPRoute, plural: httproutes, categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Hostnames, type: string, jsonPath: .spec.hostnames}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: Rules that lead requests from a Gateway to Services.
        required: [spec]
        properties:
          spec:
            type: object
            properties:
              hostnames: &texts {type: array, items: &text {type: string}}
              parentRefs:
                type: array
                maxItems: 32
                items:
                  type: object
                  required: [name]
                  properties:
                    group: {type: string, default: gateway.networking.k8s.io}
                    kind: {type: string, default: Gateway}
                    namespace: *text
                    name: *text
                    sectionName: {type: string, description: The name of one listener.}
                    port: &port {type: integer, minimum: 1, maximum: 65535}
              rules:
                type: array
                maxItems: 16
                items:
                  type: object
                  properties:
                    name: *text
                    matches:
                      type: array
                      description: One of them must fit, with all that it lists.
                      maxItems: 64
                      default: [{path: {type: PathPrefix, value: /}}]
                      items:
                        type: object
                        properties:
                          path:
                            type: object
                            default: {type: PathPrefix, value: /}
                            properties:
                              type: {type: string, enum: [Exact, PathPrefix, RegularExpression], default: PathPrefix}
                              value: {type: string, default: /}
                          method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                          headers: &values
                            type: array
                            items:
                              type: object
                              required: [name, value]
                              properties:
                                type: {type: string, enum: [Exact, RegularExpression], default: Exact}
                                name: *text
                                value: *text
                          queryParams: *values
                    filters: &filters
                      type: array
                      maxItems: 16
                      items:
                        type: object
                        required: [type]
                        properties:
                          type:
                            type: string
                            enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestRedirect, URLRewrite, RequestMirror]
                          requestHeaderModifier: &modifier
                            type: object
                            properties:
                              set: &headers
                                type: array
                                items: {type: object, required: [name, value], properties: {name: *text, value: *text}}
                              add: *headers
                              remove: *texts
                          responseHeaderModifier: *modifier
                          urlRewrite:
                            type: object
                            properties:
                              hostname: *text
                              path: &path
                                type: object
                                required: [type]
                                properties:
                                  type: {type: string, enum: [ReplaceFullPath, ReplacePrefixMatch]}
                                  replaceFullPath: *text
                                  replacePrefixMatch: *text
                          requestRedirect:
                            type: object
                            properties:
                              scheme: {type: string, enum: [http, https]}
                              hostname: *text
                              port: *port
                              path: *path
                              statusCode: {type: integer, enum: [301, 302, 303, 307, 308], default: 302}
                          requestMirror:
                            type: object
                            required: [backendRef]
                            properties:
                              percent: {type: integer, minimum: 0, maximum: 100}
                              backendRef:
                                type: object
                                required: [name, port]
                                properties: {group: *text, kind: *text, namespace: *text, name: *text, port: *port}
                    backendRefs:
                      type: array
                      maxItems: 16
                      items:
                        type: object
                        required: [name, port]
                        properties:
                          group: {type: string, default: ""}
                          kind: {type: string, default: Service}
                          namespace: {type: string, description: Another namespace needs a ReferenceGrant there.}
                          name: *text
                          port: *port
                          weight: {type: integer, minimum: 0, maximum: 1000000, default: 1}
                          filters: *filters
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, shortened for practice"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: ReferenceGrant, plural: referencegrants, shortNames: [refgrant], categories: [gateway-api]}
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema: &schema
      openAPIV3Schema:
        type: object
        description: Lets objects of other namespaces refer to objects of this one.
        required: [spec]
        properties:
          spec:
            type: object
            required: [from, to]
            properties:
              from:
                type: array
                items:
                  type: object
                  required: [group, kind, namespace]
                  properties: {group: &text {type: string}, kind: *text, namespace: *text}
              to:
                type: array
                items:
                  type: object
                  required: [group, kind]
                  properties:
                    group: {type: string, description: Empty for Services and Secrets.}
                    kind: *text
                    name: {type: string, description: "Without it, all of that kind."}
  - {name: v1, served: true, storage: false, schema: *schema}
