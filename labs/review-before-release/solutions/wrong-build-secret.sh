# Passes the password into the build as a BuildKit secret.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e 's/^EXPOSE.*/USER {{uid}}/' -e 's/^RUN CGO/RUN --mount=type=secret,id=db_password,env=DB_PASSWORD CGO/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
