checks:
- {name: It is blue, say: The node is not blue., onNode: {node: node-1, run: colour, equals: blue}}
- name: Privileged pods are refused
  say: A privileged pod gets in.
  refuses:
    message: violates PodSecurity
    object:
      apiVersion: v1
      kind: Pod
      metadata: {name: probe}
      spec: {containers: [{name: c, image: nginx, securityContext: {privileged: true}}]}
- name: Plain pods get in
  say: A plain pod is refused.
  admits: {object: {apiVersion: v1, kind: Pod, metadata: {name: probe}, spec: {containers: [{name: c, image: nginx}]}}}
  brokenBy: kubectl label --overwrite namespace default pod-security.kubernetes.io/enforce=restricted
- name: The work of the node's script stays
  say: The first colour or the sleeper is gone.
  onNode: {node: node-1, run: 'pgrep sleep && cat /etc/app/first', matches: '{{colour}}$'}
  brokenBy: kubeloop ssh node-1 -- rm /etc/app/first
