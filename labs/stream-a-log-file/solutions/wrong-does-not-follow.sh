# Lacks -f, so the sidecar prints the lines that exist, and then only sleeps.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: logs, emptyDir: {}}]
      containers:
      - {name: main, volumeMounts: [{name: logs, mountPath: /var/log/app}]}
      - name: shipper
        image: busybox:1.36
        command: [sh, -c, "sleep 5; tail -n +1 /var/log/app/{{file}}.log; sleep 86400"]
        volumeMounts: [{name: logs, mountPath: /var/log/app}]'
