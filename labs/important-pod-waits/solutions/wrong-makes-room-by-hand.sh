# Deletes the batch pods. The important pod is first in the queue and gets a place, but only this time.
kubectl delete pods -l app=batch --wait=false
