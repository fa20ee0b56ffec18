# Merges the RUN lines, without a backslash: does not parse.
cat > Dockerfile <<'EOF'
FROM golang:1.24 AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -o /out/{{app}} .

FROM alpine:3.21
RUN adduser -D -u {{uid}} app
    && apk add --no-cache ca-certificates
USER {{uid}}
COPY --from=build /out/{{app}} /usr/local/bin/{{app}}
ENV LISTEN=:8080

EXPOSE 8080
ENTRYPOINT ["/usr/local/bin/{{app}}"]
EOF
sed -i -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
