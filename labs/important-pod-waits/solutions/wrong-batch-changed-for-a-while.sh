# Gives the pods of batch a shorter grace period, and takes it back.
kubectl patch deployment batch -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":1}}}}'
kubectl rollout undo deployment batch
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
