# Replaces the broken pod, but then gives that member another image than the template has.
kubectl -n {{ns}} delete pod {{app}}-2
until kubectl -n {{ns}} get statefulset {{app}} | grep -q 3/3; do sleep 1; done
kubectl -n {{ns}} set image pod/{{app}}-2 main=nginx:1.27
kubeloop lab answer 1 'updates no member'
