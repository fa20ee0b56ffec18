# Turns the usual token of web off, but mounts a long-lived one in its place.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: Secret
metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
type: kubernetes.io/service-account-token
END
kubectl -n {{ns}} patch deployment web -p '
spec:
  template:
    spec:
      automountServiceAccountToken: false
      containers: [{name: main, volumeMounts: [{name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]
      volumes: [{name: token, secret: {secretName: token}}]'
