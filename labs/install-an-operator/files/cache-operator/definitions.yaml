apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: caches.store.example.com
spec:
  group: store.example.com
  scope: Namespaced
  names: {kind: Cache, plural: caches}
  versions:
  - name: v1alpha2
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Members, type: integer, jsonPath: .spec.cluster.members}
    - {name: Phase, type: string, jsonPath: .status.phase}
    schema:
      openAPIV3Schema:
        type: object
        description: A Cache is a group of servers that keep values in memory.
        required: [spec]
        properties:
          spec:
            type: object
            required: [cluster]
            properties:
              cluster:
                type: object
                required: [members]
                properties:
                  members: {type: integer, minimum: 1, maximum: 5, description: How many servers run.}
          status:
            type: object
            properties:
              phase: {type: string, description: Starting or Ready. The operator writes it.}
