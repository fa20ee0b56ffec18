# Makes the shipper a sidecar, and keeps a hook of main that kills tail.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: add, path: /spec/template/spec/shareProcessNamespace, value: true}
- {op: add, path: /spec/template/spec/containers/0/lifecycle,
   value: {postStart: {exec: {command: [sh, -c, "pkill tail; true"]}}}}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}' > fixed.yaml
kubectl replace --force -f fixed.yaml
kubeloop lab answer 1 'the other had not'
