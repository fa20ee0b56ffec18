# Adds a nightly test whose pods have the label of the application.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly-test}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: "{{app}}"}}
        spec: {restartPolicy: Never, containers: [{name: test, image: "busybox:1.36",
          command: [sh, -c, "wget -qO- {{app}}:{{port}}; sleep 600"]}]}
END
