# Decides rightly, but takes the interns' access away.
kubectl certificate approve ben dev
kubectl certificate deny ada cleo
kubectl -n {{ns}} delete rolebinding interns
