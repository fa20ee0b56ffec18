# Replaces the automatic mount of mailer with a projected token alone.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web \
  -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl -n {{ns}} patch deployment mailer -p 'spec: {template: {spec: {automountServiceAccountToken: false,
  volumes: [{name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}],
  containers: [{name: main, volumeMounts: [{name: token, readOnly: true,
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}}}'
