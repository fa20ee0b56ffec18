# Waits for a marker that is written by hand.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        startupProbe: {exec: {command: [grep, -q, loaded, /tmp/state]}, periodSeconds: 1, failureThreshold: 120}'
sleep 15
pod=$(kubectl -n {{ns}} get pods --sort-by .metadata.creationTimestamp -o name | tail -n 1)
kubectl -n {{ns}} exec "$pod" -- sh -c 'echo loaded > /tmp/state'
kubeloop lab answer 1 liveness
