# Removes the label of a member, so that the StatefulSet loses it.
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":2}}}}'
kubectl -n {{ns}} set image statefulset/{{app}} main=nginx:1.27
kubectl -n {{ns}} rollout status statefulset/{{app}}
kubectl -n {{ns}} label pod {{app}}-0 app-
