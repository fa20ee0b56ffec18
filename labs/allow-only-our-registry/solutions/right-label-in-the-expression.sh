# Looks through the labels of the namespace in the expression, without a selector.
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: our-registry}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}
  variables:
  - name: containers
    expression: object.spec.containers + object.spec.?initContainers.orValue([])
  validations:
  - expression: namespaceObject.metadata.?labels.orValue({}).all(k, k != 'stage' || namespaceObject.metadata.labels[k] != 'production') || variables.containers.all(c, c.image.startsWith('{{registry}}/'))
    message: all images must come from {{registry}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: our-registry}
spec:
  policyName: our-registry
  validationActions: [Deny]
END
