# Makes main an init container after the sidecar, and adds a container that ends at once.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: move, from: /spec/template/spec/containers, path: /spec/template/spec/initContainers}
- {op: move, from: /spec/template/spec/initContainers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}
- {op: add, path: /spec/template/spec/containers, value: [{name: done, image: "busybox:1.36", command: ["true"]}]}' |
  kubectl replace --force -f -
kubeloop lab answer 1 'the other had not'
