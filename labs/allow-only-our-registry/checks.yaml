keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: A public image is refused
  say: No policy refuses a pod with the image nginx:1.27 in {{ns}}.
  points: 2
  refuses:
    message: ValidatingAdmissionPolicy
    object: &pod
      apiVersion: v1
      kind: Pod
      metadata: {name: trial, namespace: "{{ns}}"}
      spec: {containers: [{name: main, image: "nginx:1.27"}]}
  also:
  - say: The label stage does not decide where the policy applies.
    compare:
      with:
        policies: {objects: validatingadmissionpolicies}
        bindings: {objects: validatingadmissionpolicybindings}
      # Names and messages decide nothing.
      expr: >-
        (policies + bindings).exists(o, '%s'.format([[
          o.spec.?matchResources.orValue({}), o.spec.?matchConstraints.orValue({}),
          (o.spec.?matchConditions.orValue([]) + o.spec.?variables.orValue([]) + o.spec.?validations.orValue([]))
            .map(part, part.expression)]]).contains('stage'))
- name: Every container is checked
  say: No policy refuses a pod in accounts whose second container has a public image.
  refuses:
    message: ValidatingAdmissionPolicy
    object:
      <<: *pod
      metadata: {name: trial, namespace: accounts}
      spec: {containers: [&ours {name: main, image: "{{registry}}/shop/web:1.4"}, {name: side, image: "busybox:1.36"}]}
- name: Init containers are checked
  say: No policy refuses a pod whose init container has a public image.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [*ours], initContainers: [{name: first, image: "busybox:1.36"}]}}
- name: A registry with a similar name is refused
  say: No policy refuses an image from another registry whose name resembles that of ours.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [{name: main, image: "{{registry}}.example.net/{{registry}}/web:1.4"}]}}
- name: Updates of pods are checked
  say: No policy keeps the pipeline from changing the pod web to a public image.
  exec-in:
    namespace: playground
    pod: pipeline
    command: [kubectl, -n, "{{ns}}", set, image, pod/web, "main=nginx:1.27", --dry-run=server]
    exitCode: 1
    stderr: {contains: ValidatingAdmissionPolicy}
- name: Our images are admitted
  say: A pod with one container from the company's registry is refused.
  admits: {object: {<<: *pod, spec: {containers: [*ours]}}}
  also:
  - say: A pod with an init container from the company's registry is refused.
    admits: {object: {<<: *pod, spec: {containers: [*ours], initContainers: [{<<: *ours, name: first}]}}}
  brokenBy: kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
- name: Pods can still be deleted
  say: The pipeline can no longer delete the pod web.
  cost: 3
  exec-in: {namespace: playground, pod: pipeline, command: [kubectl, -n, "{{ns}}", delete, pod/web, --dry-run=server]}
  brokenBy: kubectl -n {{ns}} delete rolebinding pipeline
- name: Other namespaces are not restricted
  say: A pod with a public image is refused in the namespace playground.
  cost: 5
  admits: {object: {<<: *pod, metadata: {name: trial, namespace: playground}}}
  brokenBy: kubectl label namespace playground stage=production --overwrite
