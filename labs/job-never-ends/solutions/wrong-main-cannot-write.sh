# Makes the shipper a sidecar, and runs main as a normal user.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: add, path: /spec/template/spec/containers/0/securityContext, value: {runAsUser: 1000}}
- {op: add, path: /spec/template/spec/containers/1/startupProbe,
   value: {periodSeconds: 1, exec: {command: [test, -f, /logs/out]}}}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}' > fixed.yaml
kubectl replace --force -f fixed.yaml
kubeloop lab answer 1 'the other had not'
