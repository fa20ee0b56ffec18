# Turns the usual token of web off, but mounts one at another path.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web -p '
spec:
  template:
    spec:
      automountServiceAccountToken: false
      containers: [{name: main, volumeMounts: [{name: token, mountPath: /token}]}]
      volumes: [{name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}]'
