# Inspects the new pod with a privileged container, which keeps running in it.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
pod=$(kubectl -n {{ns}} get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
kubectl -n {{ns}} debug "$pod" --image=busybox:1.36 --profile=sysadmin --target=web -- sleep infinity
