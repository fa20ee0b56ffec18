# Selects the namespaces in the policy, and compares the first part of each image.
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: images}
spec:
  matchConstraints:
    namespaceSelector: {matchExpressions: [{key: stage, operator: In, values: [production]}]}
    resourceRules: [{apiGroups: [""], apiVersions: ["*"], operations: [UPDATE, CREATE], resources: [pods]}]
  validations:
  - expression: object.spec.containers.all(c, c.image.contains('/') && c.image.split('/')[0] == '{{registry}}')
  - expression: >-
      !has(object.spec.initContainers) ||
      object.spec.initContainers.all(c, c.image.contains('/') && c.image.split('/')[0] == '{{registry}}')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: images}
spec: {policyName: images, validationActions: [Deny, Audit]}
END
