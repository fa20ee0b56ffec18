# Edits the file in place.
kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
kubeloop ssh node-1 -- sed -i s/{{colour}}/blue/ /etc/app/colour
