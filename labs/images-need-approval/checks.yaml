checks:
- name: Pods are refused while the scanner is silent
  say: The API server does not refuse a new pod for want of a scanner's answer.
  points: 3
  refuses:
    message: the image policy webhook failed
    object: &pod
      apiVersion: v1
      kind: Pod
      metadata: {name: trial, namespace: default}
      spec: {containers: [{name: main, image: "nginx:1.27"}]}
- name: The right scanner is asked
  say: The refusal of a pod does not name the scanner's address.
  points: 2
  refuses: {message: "{{scanner}}.security.test:8443", object: *pod}
- name: The other plugins stay enabled
  say: The manifest of the API server no longer enables NodeRestriction.
  onNode:
    node: controlplane
    run: grep -q '^[^#]*--enable-admission-plugins.*NodeRestriction' /etc/kubernetes/manifests/kube-apiserver.yaml
  brokenBy: kubeloop ssh controlplane -- 'sed -i s/NodeRestriction,// /etc/kubernetes/manifests/kube-apiserver.yaml'
