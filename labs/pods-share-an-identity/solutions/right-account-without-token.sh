# Turns the token off in the shared account, and keeps the old binding without its subject.
kubectl -n {{ns}} patch rolebinding quick-fix --type=json -p '[{op: remove, path: /subjects}]'
kubectl -n {{ns}} patch serviceaccount default -p '{"automountServiceAccountToken":false}'
kubectl -n {{ns}} create serviceaccount mailer
kubectl create clusterrole smtp --verb get,watch --resource secrets --resource-name smtp
kubectl -n {{ns}} create rolebinding smtp --clusterrole smtp --serviceaccount {{ns}}:mailer
kubectl -n {{ns}} patch deployment mailer -p '{"spec":{"template":{"spec":{"serviceAccountName":"mailer"}}}}'
kubectl -n {{ns}} rollout restart deployment web
