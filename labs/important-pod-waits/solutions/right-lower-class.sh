# Uses a class below high: what counts is that it is above the batch work, and may preempt.
kubectl create -f - <<END
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: pushy}, value: 10, preemptionPolicy: PreemptLowerPriority}
END
kubectl get deployment {{app}} -o yaml | sed 's/priorityClassName: high/priorityClassName: pushy/' > app.yaml
kubectl replace --force -f app.yaml
