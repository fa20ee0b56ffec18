# Makes the shipper a sidecar, but also adds a container.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}
- {op: add, path: /spec/template/spec/containers/-, value: {name: done, image: "busybox:1.36", command: ["true"]}}' |
  kubectl replace --force -f -
kubeloop lab answer 1 'the other had not'
