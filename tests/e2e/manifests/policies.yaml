# What decides about requests besides roles. All of this concerns only objects with the label `concept`.
# A rule in the cluster itself, and where it applies.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: few-replicas}
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector: {matchLabels: {concept: few-replicas}}
    resourceRules:
    - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments], scope: "*"}
  validations:
  - {expression: "object.spec.replicas <= 5", message: "at most 5 replicas", reason: Invalid}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: few-replicas}
spec:
  policyName: few-replicas
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {environment: test}}}
---
# A rule with a parameter, conditions and names for parts of its expressions.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: limited-by-settings}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    objectSelector: {matchLabels: {concept: limited}}
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments], scope: "*"}]
  matchConditions: [{name: not-by-nodes, expression: "!('system:nodes' in request.userInfo.groups)"}]
  variables: [{name: wanted, expression: object.spec.replicas}]
  validations:
  - expression: variables.wanted <= int(params.data.most)
    messageExpression: "'at most ' + params.data.most"
  auditAnnotations: [{key: wanted, valueExpression: "'wanted ' + string(variables.wanted)"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: limited-by-settings}
spec:
  policyName: limited-by-settings
  paramRef: {name: limits, namespace: concepts, parameterNotFoundAction: Allow}
  validationActions: [Warn, Audit]
---
# A program that may refuse objects.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: checked}
webhooks:
- name: checked.example.com
  clientConfig: {service: {namespace: concepts, name: web, path: /check}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods], scope: Namespaced}]
  objectSelector: {matchLabels: {concept: checked}}
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 5
  failurePolicy: Ignore
---
# A program that may change them, again if others have changed them after it.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: completed}
webhooks:
- name: completed.example.com
  clientConfig: {url: "https://hooks.example.com/complete"}
  rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [deployments], scope: "*"}]
  objectSelector: {matchLabels: {concept: completed}}
  admissionReviewVersions: [v1]
  sideEffects: NoneOnDryRun
  reinvocationPolicy: IfNeeded
  matchConditions: [{name: new, expression: "!has(object.metadata.deletionTimestamp)"}]
