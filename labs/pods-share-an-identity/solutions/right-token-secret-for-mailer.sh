# Gives mailer its token through a Secret of the type service-account-token.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web \
  -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata: {name: mailer-token, annotations: {kubernetes.io/service-account.name: mailer}}
END
kubectl -n {{ns}} patch deployment mailer -p 'spec: {template: {spec: {automountServiceAccountToken: false,
  volumes: [{name: token, secret: {secretName: mailer-token}}],
  containers: [{name: main, volumeMounts: [{name: token, readOnly: true,
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}}}'
