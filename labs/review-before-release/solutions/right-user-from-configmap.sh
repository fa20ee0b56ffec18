# Fixes all, and moves DB_USER into a ConfigMap of the manifest.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
sed -i 's/value: {{app}}$/valueFrom: {configMapKeyRef: {name: db, key: user}}/' deployment.yaml
printf '%s\n' --- 'apiVersion: v1' 'kind: ConfigMap' 'metadata: {name: db}' 'data: {user: {{app}} }' >> deployment.yaml
kubectl apply -f deployment.yaml
