# Leaves an attempt running, in which the Job and the shipper have other names.
sed 's/name: {{job}}/name: attempt/; s/name: shipper/name: sidecar/' job.yaml | kubectl create -f -
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}' > fixed.yaml
kubectl replace --force -f fixed.yaml
kubeloop lab answer 1 'the other had not'
