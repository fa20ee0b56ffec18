# Updates only the member that it deletes. Any other would get the new version after a deletion too.
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
kubectl -n {{ns}} set image statefulset/{{app}} main=nginx:1.27
kubectl -n {{ns}} delete pod {{app}}-2 --wait=false
