# The startup probe waits for a file that only the present container gets.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        startupProbe: {exec: {command: [cat, /tmp/healthy]}, periodSeconds: 1, failureThreshold: 120}'
sleep 10
pod=$(kubectl -n {{ns}} get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
until kubectl -n {{ns}} exec "$pod" -- sh -c 'curl -s localhost && touch /tmp/healthy'; do sleep 1; done
kubeloop lab answer 1 liveness
