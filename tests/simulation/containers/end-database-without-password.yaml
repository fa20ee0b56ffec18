apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-database-without-password
  description: PostgreSQL says which variable it lacks.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply: {inline: [{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {containers: [{name: main, image: "postgres:16"}]}}]}
  - wait: {object: pod/default/db, event: {reason: BackOff}, within: 60s}
  - assert: {logs: {pod: db, contains: superuser password is not specified}}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: good}
        spec: {containers: [{name: main, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: example}]}]}
  - wait: {logs: {pod: good, contains: database system is ready to accept connections}, within: 60s}
  - wait: {exec-in: {pod: good, command: [pg_isready], stdout: {contains: accepting connections}}, within: 30s}
