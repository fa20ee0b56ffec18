# Gives the container two CPUs through the defaults of a LimitRange.
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: LimitRange
metadata: {name: roomy}
spec: {limits: [{type: Container, default: {cpu: "2"}, defaultRequest: {cpu: 100m}}]}
END
kubectl -n {{ns}} describe pods
kubectl -n {{ns}} patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
