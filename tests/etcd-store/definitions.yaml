# For same_data.py: the kinds that are stored as JSON, and those whose key or version is special.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns: [{name: Size, type: number, jsonPath: .spec.size}]
      selectableFields: [{jsonPath: .spec.color}]
      schema: &widget
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                color: {type: string, default: red}
                size: {type: number, minimum: 0.5}
                note: {type: string, x-kubernetes-validations: [{rule: "size(self) < 100 && true"}]}
    - name: v2
      served: true
      storage: false
      additionalPrinterColumns: [{name: Color, type: string, jsonPath: .spec.color}]
      selectableFields: [{jsonPath: .spec.color}]
      schema: *widget
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.plain.test}
spec:
  group: plain.test
  scope: Cluster
  names: {plural: gadgets, kind: Gadget}
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1]
      clientConfig: {service: {namespace: default, name: converter}}
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: [{name: Data, type: string, jsonPath: .data}]
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: example.com/v2
kind: Widget
metadata: {name: small, labels: {app: shop}}
spec: {size: 1.5, note: "<ä & ö>"}
---
apiVersion: plain.test/v1
kind: Gadget
metadata: {name: odd}
data: {list: [1, 2.5, null, "a<b", "é"], empty: {}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.local.test}
spec: {group: local.test, version: v1, groupPriorityMinimum: 100, versionPriority: 10}
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: of-version-one}
spec: {maxReplicas: 3, targetCPUUtilizationPercentage: 50, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: of-an-older-version}
driverName: disk.test
parameters: {speed: high}
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: of-the-newer-group}
eventTime: "2026-01-02T03:04:05.678901Z"
type: Normal
action: Test
reason: Test
reportingController: test
reportingInstance: test
regarding: {kind: Pod, namespace: default, name: web}
---
apiVersion: v1
kind: Service
metadata: {name: with-node-ports}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}
