# Turns automatic updates off, and gives the broken pod the right image, so that no pod is replaced.
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
kubectl -n {{ns}} set image pod/{{app}}-2 main=nginx:1.26
kubeloop lab answer 1 'updates no member'
