# Reads the registry from a ConfigMap in the pod's namespace, which later namespaces lack.
for ns in {{ns}} accounts; do kubectl -n $ns create configmap registry --from-literal=prefix={{registry}}/; done
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: our-registry}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}
  variables:
  - name: containers
    expression: object.spec.containers + object.spec.?initContainers.orValue([])
  validations:
  - expression: variables.containers.all(c, c.image.startsWith(params.data.prefix))
    message: all images must come from {{registry}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: our-registry}
spec:
  policyName: our-registry
  paramRef: {name: registry, parameterNotFoundAction: Allow}
  validationActions: [Deny]
  matchResources:
    namespaceSelector: {matchLabels: {stage: production}}
END
