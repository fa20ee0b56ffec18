apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-env-from
  description: All keys become variables, and env wins over envFrom.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {HOST: pg, PORT: "5432"}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["env | grep ^DB_ | sort"]
            envFrom: [{prefix: DB_, configMapRef: {name: db}}]
            env: [{name: DB_PORT, value: "6432"}]
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "DB_HOST=pg\nDB_PORT=6432"}}
