# Also changes the reclaim policy of the volume, and changes it back.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
kubectl patch pv disk-1 -p 'spec: {persistentVolumeReclaimPolicy: Delete}'
kubectl patch pv disk-1 -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
