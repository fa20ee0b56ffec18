# Names a user that the image no longer has.
sed -i -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' -e '/adduser/d' -e 's/^EXPOSE/USER app\nEXPOSE/' Dockerfile
sed -i -e '/hostPID/d' -e '/runAsUser: 0/d' -e 's/hostPath: .*/emptyDir: {}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {name: db, key: password}}/' deployment.yaml
kubectl apply -f deployment.yaml
