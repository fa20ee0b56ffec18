# Mounts a new volume. The kubelet ignores the old one, which no container mounts.
kubectl -n {{ns}} delete secret inventory-token
kubectl -n {{ns}} patch deploy inventory -p 'spec: {template: {spec: {serviceAccountName: inventory, automountServiceAccountToken: false, containers: [{name: app, volumeMounts: [{name: bound, mountPath: /var/run/inventory}]}], volumes: [{name: bound, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}]}}]}}}'
