# Downloads the modules first, and uses a working directory.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
sed -i.orig -e 's,^COPY \. \.,COPY go.* ./\nRUN go mod download\nCOPY . /src,' -e 's,^COPY --from.*,WORKDIR /app/\nCOPY --from=build /out/{{app}} ./,' \
  -e 's,/usr/local/bin/,/app/,' Dockerfile
