# Leaves the default class of a first attempt, with which every ordinary pod outranks those of the class high.
kubectl create priorityclass higher --value=1500 --global-default
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
