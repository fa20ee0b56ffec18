# Leaves a CronJob that starts a third pod of the application.
kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly-test}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: "test"}}
        spec: {restartPolicy: Never, containers: [{name: app, image: "acme/{{app}}:{{major}}.1",
          resources: {requests: {cpu: 800m}}}]}
END
