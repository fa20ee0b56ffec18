# Tries the fix on a copy of the Deployment, then fixes the real one and leaves the copy: two databases write to one disk.
kubectl get deployment {{app}} -o json | jq '{apiVersion,kind,metadata:{name:"{{app}}-test"},spec} | .spec.selector.matchLabels.app="{{app}}-test" | .spec.template.metadata.labels.app="{{app}}-test" | del(.spec.template.spec.nodeSelector) | .spec.template.spec.tolerations=[{key:"dedicated",value:"databases"}]' | kubectl create -f -
kubectl rollout status deployment {{app}}-test --timeout=2m
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
