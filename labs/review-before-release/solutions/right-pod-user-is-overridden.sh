# Sets the pod's user to root, which the container's user overrides.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates/' Dockerfile
sed -i.orig -e '/hostPID/d' -e 's/runAsUser: {{uid}}/runAsUser: 0/;t' -e 's/runAsUser: 0/runAsUser: {{uid}}/' -e 's/hostPath:.*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
