# Loops over the names of the three lists of containers.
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
    expression: >-
      ['containers', 'initContainers', 'ephemeralContainers'].filter(f, f in object.spec).map(f, object.spec[f])
  validations:
  - expression: variables.containers.all(group, group.all(c, c.image.startsWith('{{registry}}/')))
    message: all images must come from {{registry}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: our-registry}
spec:
  policyName: our-registry
  validationActions: [Deny]
  matchResources:
    namespaceSelector: {matchLabels: {stage: production}}
END
