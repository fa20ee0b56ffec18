# Tries the new version on an added member first.
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"replicas":4,"updateStrategy":{"rollingUpdate":{"partition":3}}}}'
kubectl -n {{ns}} set image statefulset/{{app}} main=nginx:1.27
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"replicas":3,"updateStrategy":{"rollingUpdate":{"partition":2}}}}'
