apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-rollout
  description: Only the new pods of a Deployment see a changed variable.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: info}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: app}
        spec:
          replicas: 2
          selector: {matchLabels: {app: app}}
          template:
            metadata: {labels: {app: app}}
            spec:
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ['echo "level $level"; sleep 3600']
                envFrom: [{configMapRef: {name: settings}}]
  - wait: {logs: {selector: app=app, equals: "level info\nlevel info"}, within: 60s}
  - patch: {object: configmap/default/settings, with: {data: {level: debug}}}
  - wait: {exec-in: {selector: app=app, command: [printenv, level], stdout: {equals: info}}, within: 10s}
  - patch: {object: deployment/default/app, with: {spec: {template: {metadata: {annotations: {restarted: once}}}}}}
  - wait: {logs: {selector: app=app, equals: "level debug\nlevel debug"}, within: 60s}
