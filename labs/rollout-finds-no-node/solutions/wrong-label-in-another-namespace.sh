# Leaves a pod with the label in the namespace of an experiment.
kubectl -n kube-public run trial --image=nginx:1.27 --labels=app={{app}}
kubectl patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
