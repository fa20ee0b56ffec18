kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName,PRIORITY:.spec.priority
kubectl get priorityclasses
# The class high has the policy Never, which cannot be changed. A new class may preempt pods of a lower priority.
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
