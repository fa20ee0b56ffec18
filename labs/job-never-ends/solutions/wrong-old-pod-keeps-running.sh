# Deletes the Job without its pod, which runs on beside the new Job.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}' > fixed.yaml
kubectl delete -f job.yaml --cascade=orphan
kubectl create -f fixed.yaml
kubeloop lab answer 1 'the other had not'
