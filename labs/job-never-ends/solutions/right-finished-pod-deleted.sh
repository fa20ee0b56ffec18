# Deletes the finished pod, but keeps the Job.
# Make the shipper a sidecar. You can make the same change in an editor.
kubectl patch --local -f job.yaml -o yaml --type=json -p '
- {op: add, path: /spec/template/spec/initContainers, value: []}
- {op: move, from: /spec/template/spec/containers/1, path: /spec/template/spec/initContainers/0}
- {op: add, path: /spec/template/spec/initContainers/0/restartPolicy, value: Always}' > fixed.yaml
# The template of a Job cannot be changed, so replace the Job.
kubectl replace --force -f fixed.yaml
kubeloop lab answer 1 'the other had not'
kubectl -n {{ns}} wait job/{{job}} --for=condition=Complete --timeout=2m
kubectl -n {{ns}} delete pods --all
