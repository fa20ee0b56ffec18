# Fixes the template, but scales the Deployment to zero and starts a pod by hand.
kubectl scale deployment {{app}} --replicas=0
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
kubectl get deployment {{app}} -o json |
  jq '.spec.template + {apiVersion: "v1", kind: "Pod"} | .metadata.name = "{{app}}"' | kubectl create -f -
