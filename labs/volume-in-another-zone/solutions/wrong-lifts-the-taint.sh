# Takes the taint away until the pod has its node, puts it back, and only then tolerates it.
kubectl taint node east-1 dedicated-
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
kubectl rollout status deployment {{app}}
kubectl taint node east-1 dedicated=databases:NoSchedule
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
