# a part of the files custom-*.yaml
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: boats.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Boat, plural: boats, shortNames: [bt]}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns: [{name: Masts, type: integer, jsonPath: .spec.masts}]
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [masts]
            properties:
              masts: {type: integer, maximum: 4}
              rig: {type: string, enum: [Sloop, Ketch]}
              extras: {type: object, x-kubernetes-preserve-unknown-fields: true}
              decks: {type: array, items: {type: array, items: {type: object, properties: {name: {type: string}}}}}
            x-kubernetes-validations: [{rule: "!has(self.rig) || self.masts > 0", message: a rig needs a mast}]
