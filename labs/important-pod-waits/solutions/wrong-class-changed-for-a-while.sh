# Makes high the default class for a moment.
kubectl patch priorityclass high -p '{"globalDefault":true}'
kubectl patch priorityclass high -p '{"globalDefault":false}'
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
