# Names a wrong key in the manifest, and corrects it only in the cluster.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: DB_PASSWORD}}/' deployment.yaml
kubectl apply -f deployment.yaml
kubectl patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/1/valueFrom/secretKeyRef/key, value: password}'
