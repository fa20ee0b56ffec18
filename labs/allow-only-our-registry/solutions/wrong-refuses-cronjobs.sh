# Also checks workloads, but fails on every CronJob: "Do not break ... anything else".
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
  - expression: variables.containers.all(c, c.image.startsWith('{{registry}}/'))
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
kubectl patch validatingadmissionpolicy our-registry --type merge -p '
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: ["", apps, batch], apiVersions: [v1], operations: [CREATE, UPDATE],
       resources: [pods, deployments, jobs, cronjobs]}
  variables:
  - {name: pod, expression: "has(object.spec.template) ? object.spec.template.spec : object.spec"}
  - {name: containers, expression: "variables.pod.containers + variables.pod.?initContainers.orValue([])"}'
