# Spells "not /api" with character classes.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site, annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}}
spec:
  ingressClassName: nginx
  rules:
  - host: {{host}}.example.test
    http:
      paths:
      - {path: '/api(/|$)', pathType: ImplementationSpecific, backend: {service: {name: api, port: {name: http}}}}
      - {path: '/($|[^a]|api[^/])', pathType: ImplementationSpecific, backend: {service: {name: pages,
          port: {name: http}}}}
END
