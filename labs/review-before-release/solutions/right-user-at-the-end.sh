# Switches back to the user in the last line, and overwrites the settings instead of removing them.
sed -i.orig -e 's/alpine:latest/alpine:3.21/' -e '/DB_PASSWORD/d' Dockerfile
echo 'USER {{uid}}:{{uid}}' >> Dockerfile
sed -i.orig -e 's/hostPID: true/hostPID: false/' -e 's/runAsUser: 0/runAsUser: {{uid}}/' \
  -e 's/hostPath:.*/emptyDir: {medium: Memory}/' \
  -e 's/value: {{password}}/valueFrom: {secretKeyRef: {key: password, name: db}}/' deployment.yaml
kubectl create -f deployment.yaml
