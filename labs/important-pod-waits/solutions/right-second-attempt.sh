# Creates the class again after a mistake, and adds a lower one as the default.
kubectl create priorityclass urgent --value=2000 --preemption-policy=Never
kubectl create priorityclass normal --value=100 --global-default
kubectl delete priorityclass urgent
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
