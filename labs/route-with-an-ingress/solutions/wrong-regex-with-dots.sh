# Uses a regular expression that also takes /api.html and /api_v2.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site}
spec:
  rules:
  - host: {{host}}.example.test
    http:
      paths:
      - {path: "/api($|[^a-z0-9-])", pathType: ImplementationSpecific, backend: {service: {name: api, port: {name: http}}}}
      - {path: /, pathType: Prefix, backend: {service: {name: pages, port: {name: http}}}}
END
kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/use-regex=true
