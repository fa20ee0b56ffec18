apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: "claim-{{.Index}}"}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
