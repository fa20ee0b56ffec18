# Corrects the name of the profile. It does not move the workers that have their nodes.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
