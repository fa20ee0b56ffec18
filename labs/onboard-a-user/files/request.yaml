apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: {{user}}
spec:
  request: REQUEST
  signerName: SIGNER
  expirationSeconds: 86400
  usages: [client auth]
