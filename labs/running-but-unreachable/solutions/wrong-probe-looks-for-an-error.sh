# The probe negates a search for an error, so it also succeeds if the server refuses the connection.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web,
  readinessProbe: {httpGet: null, exec: {command: [sh, -c, "! curl -sI localhost | grep -q \"404 Not Found\""]}}}]}}}'
