# Sees the false name in one request, but not what the second group in another may do.
kubectl certificate deny cleo
kubectl certificate approve ada ben dev
