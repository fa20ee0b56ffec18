# Rewrites the last stage: copies the output directory to /app, with a numeric user and group.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/^USER root/d' -e '/^RUN apk/d' \
  -e 's/^RUN adduser.*/& \&\& apk add --no-cache ca-certificates/' Dockerfile
sed -i.orig -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
cat > Dockerfile <<'END'
FROM docker.io/library/golang:1.24 AS builder
ENV CGO_ENABLED=0
WORKDIR /src
COPY . .
RUN go build -trimpath -ldflags="-s -w" -o /out/{{app}} .

FROM alpine:3.21
RUN apk add --no-cache ca-certificates
COPY --from=builder /out /app
ENV LISTEN=":8080"
USER {{uid}}:{{uid}}
EXPOSE 8080
ENTRYPOINT ["/app/{{app}}"]
END
