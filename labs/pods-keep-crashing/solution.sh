kubectl -n {{ns}} describe pods | grep -E '^Name:|Reason:|Message:|memory:'
# The command has a typo, and the image's own command does the same job.
kubectl -n {{ns}} patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
# OOMKilled: 64Mi are not enough.
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
