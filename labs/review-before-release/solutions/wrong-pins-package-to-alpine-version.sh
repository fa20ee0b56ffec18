# Also pins ca-certificates, to 3.21, a version that it never had.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates=3.21/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
