# Recreates mailer from an example with busybox, so the application is gone.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} delete deployment mailer
kubectl -n {{ns}} create deployment mailer --image=busybox:1.36 -- sleep 3600
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web \
  -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
