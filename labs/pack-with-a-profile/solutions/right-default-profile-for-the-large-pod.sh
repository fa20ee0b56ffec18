# Packs only the workers; then the default profile finds a free node for the large pod.
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment {{app}} --type=json -p '[{op: remove, path: /spec/template/spec/schedulerName}]'
