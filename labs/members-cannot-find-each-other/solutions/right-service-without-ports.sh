# Writes a headless Service that only gives names, and so needs no ports.
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: Service
metadata: {name: {{peers}}}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: {{app}}}}
END
