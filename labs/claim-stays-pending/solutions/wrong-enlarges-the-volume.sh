# Makes the volume claim what the disk cannot do.
kubectl patch pv share -p '{"spec":{"capacity":{"storage":"10Gi"},"accessModes":["ReadWriteMany"]}}'
