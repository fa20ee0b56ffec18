# The probe waits so long for an answer that a hanging pod stays in the Service.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"/"},"timeoutSeconds":120}}]}}}}'
