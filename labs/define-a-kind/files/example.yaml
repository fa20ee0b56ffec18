apiVersion: messaging.example.com/v1
kind: Queue
metadata:
  name: orders
  namespace: {{ns}}
spec:
  partitions: 3
  delivery: AtLeastOnce
