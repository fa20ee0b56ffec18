# Also denies all outgoing traffic, so that the mailer cannot fetch its Secret.
kubectl -n {{ns}} create serviceaccount mailer
kubectl -n {{ns}} create role smtp --verb get --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --role smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} set serviceaccount deployment mailer mailer
kubectl -n {{ns}} delete rolebinding quick-fix
kubectl -n {{ns}} patch deployment web \
  -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl -n {{ns}} create -f - <<'END'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: no-api}
spec: {podSelector: {}, policyTypes: [Egress]}
END
