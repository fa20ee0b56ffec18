# Also changes the Secret, by making it immutable.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web \
  -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl -n {{ns}} patch secret smtp -p 'immutable: true'
