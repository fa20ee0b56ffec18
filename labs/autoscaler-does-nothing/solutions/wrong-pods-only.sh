# Takes the request from a LimitRange and deletes that again, so later pods have none.
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} apply -f - <<END
apiVersion: v1
kind: LimitRange
metadata: {name: cpu}
spec: {limits: [{type: Container, defaultRequest: {cpu: {{request}}}}]}
END
kubectl -n {{ns}} rollout restart deployment {{app}}
kubectl -n {{ns}} wait deployment/{{app}} --for=jsonpath='{.status.readyReplicas}'=3 --timeout=2m
kubectl -n {{ns}} delete limitrange cpu
