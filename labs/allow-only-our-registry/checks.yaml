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
- name: Every container counts
  say: No policy refuses a pod in accounts whose second container has a public image.
  refuses:
    message: ValidatingAdmissionPolicy
    object:
      <<: *pod
      metadata: {name: trial, namespace: accounts}
      spec: {containers: [&ours {name: main, image: "{{registry}}/shop/web:1.4"}, {name: side, image: "busybox:1.36"}]}
- name: Init containers count
  say: No policy refuses a pod whose init container has a public image.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [*ours], initContainers: [{name: first, image: "busybox:1.36"}]}}
- name: A registry with a similar name is refused
  say: No policy refuses an image from another registry whose name begins like that of ours.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [{name: main, image: "{{registry}}.example.net/web:1.4"}]}}
- name: Changes of pods are judged
  say: No policy judges a pod when it is changed.
  objects: validatingadmissionpolicies
  expr: >-
    self.spec.matchConstraints.resourceRules.exists(r,
      r.operations.exists(o, o in ['UPDATE', '*']) && r.resources.exists(n, n in ['pods', '*', '*/*']))
  count: {$gte: 1}
- name: Our images are admitted
  say: A pod with one container from the company's registry is refused.
  admits: {object: {<<: *pod, spec: {containers: [*ours]}}}
  brokenBy: kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
- name: Other namespaces are free
  say: A pod with a public image is refused in the namespace playground.
  admits: {object: {<<: *pod, metadata: {name: trial, namespace: playground}}}
  brokenBy: kubectl label namespace playground stage=production --overwrite
- name: The namespaces are unchanged
  say: A namespace was changed or deleted.
  untouched: {objects: namespaces}
  brokenBy: kubectl label namespace accounts stage-
