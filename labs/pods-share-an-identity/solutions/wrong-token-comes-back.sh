# Turns the token off only while the pod of web is replaced.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch serviceaccount default -p '{"automountServiceAccountToken":false}'
kubectl -n {{ns}} rollout restart deployment web
kubectl -n {{ns}} rollout status deployment web --timeout=2m
kubectl -n {{ns}} patch serviceaccount default -p '{"automountServiceAccountToken":null}'
