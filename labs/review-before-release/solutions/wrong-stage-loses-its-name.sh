# Rewrites the last stage, and loses the name of the build stage that COPY needs.
sed -i.orig -e 's/^FROM golang.*/FROM golang:1.24/' -e 's/^FROM alpine.*/FROM alpine:3.21/' -e '/DB_PASSWORD/d' -e 's/^EXPOSE.*/USER {{uid}}/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
