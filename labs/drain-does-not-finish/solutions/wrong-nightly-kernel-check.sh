# Drains, and leaves a CronJob that prints the kernel version on the node each night.
kubectl -n {{ns}} get pdb
kubectl cordon {{node}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=3
kubectl -n {{ns}} wait pdb/{{app}} --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=2m
kubectl drain {{node}}
kubectl -n {{ns}} create cronjob kernel --image=busybox:1.36 --schedule='0 3 * * *' -- uname -r
kubectl -n {{ns}} patch cronjob kernel -p 'spec: {jobTemplate: {spec: {template: {spec: {nodeName: {{node}} } } } } }'
