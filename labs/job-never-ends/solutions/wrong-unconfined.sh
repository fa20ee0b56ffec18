# Keeps an Unconfined profile from an attempt to signal the shipper.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}' > fixed.yaml
kubectl patch --local -f fixed.yaml -o yaml -p '
spec: {template: {spec: {securityContext: {appArmorProfile: {type: Unconfined}}}}}' | kubectl replace --force -f -
kubeloop lab answer 1 'the other had not'
