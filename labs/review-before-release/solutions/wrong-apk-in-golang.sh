# Moves apk into the first stage, which is Debian: the build fails.
cat > Dockerfile <<'END'
FROM golang:1.24 AS build
RUN apk add --no-cache ca-certificates
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -o /out/{{app}} .

FROM alpine:3.21
RUN adduser -D -u {{uid}} app
USER {{uid}}
COPY --from=build /out/{{app}} /usr/local/bin/{{app}}
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
ENV LISTEN=:8080
EXPOSE 8080
ENTRYPOINT ["/usr/local/bin/{{app}}"]
END
sed -i -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath:.*/emptyDir: {}/' -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
