# Leaves the upper bound to a policy whose binding skips updates.
kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: queues.messaging.example.com}
spec:
  group: messaging.example.com
  scope: Namespaced
  names: {kind: Queue, plural: queues}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [partitions]
            properties:
              partitions: {type: integer, minimum: 1}
              delivery: {type: string, enum: [AtLeastOnce, AtMostOnce]}
END
kubectl wait --for=condition=Established crd/queues.messaging.example.com --timeout=2m
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: queues}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [messaging.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [queues]}
  validations: [{expression: "object.spec.partitions <= {{tens}}0"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: queues}
spec:
  policyName: queues
  validationActions: [Deny]
  matchResources:
    resourceRules: [{apiGroups: [messaging.example.com], apiVersions: [v1], operations: [CREATE], resources: [queues]}]
END
kubectl -n {{ns}} create role queues --verb=get,list,create,delete --resource=queues.messaging.example.com
kubectl -n {{ns}} create rolebinding queues --role=queues --group={{ns}}-team
