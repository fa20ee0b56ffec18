apiVersion: helm.example.com/v1
kind: Queue
metadata:
  name: {{ .Release.Name }}
spec:
  partitions: {{ .Values.partitions }}
