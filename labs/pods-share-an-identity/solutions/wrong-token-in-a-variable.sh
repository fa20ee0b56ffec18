# Turns the usual token of web off, but gives it a copy of one in a variable.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web \
  -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl -n {{ns}} create secret generic token --from-literal=token="$(kubectl -n {{ns}} create token default)"
kubectl -n {{ns}} set env deployment/web --from=secret/token
