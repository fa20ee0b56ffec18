# Reads the key into another variable, and expands that in DB_HOST.
kubectl -n {{ns}} set image deploy/web web=docker.io/library/nginx:1.27
kubectl -n {{ns}} patch deploy api --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/env","value":[{"name":"H","valueFrom":{"configMapKeyRef":{"name":"settings","key":"database-host"}}},{"name":"DB_HOST","value":"$(H)"}]}]'
