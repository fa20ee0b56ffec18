FROM golang:1.24 AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -o /out/{{app}} .

FROM alpine:latest
RUN adduser -D -u {{uid}} app
USER {{uid}}
COPY --from=build /out/{{app}} /usr/local/bin/{{app}}
ENV LISTEN=:8080
ENV DB_PASSWORD={{password}}
USER root
RUN apk add --no-cache ca-certificates
EXPOSE 8080
ENTRYPOINT ["/usr/local/bin/{{app}}"]
