apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-template
  description: An init container fills a template with sed.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: template}
        data:
          app.ini: |
            name=@NAME@
            port=@PORT@
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          initContainers:
          - name: render
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['sed -e "s/@NAME@/$HOSTNAME/" -e "s|@PORT@|8080|g" /in/app.ini > /config/app.ini']
            volumeMounts: [{name: template, mountPath: /in}, {name: config, mountPath: /config}]
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [cat /config/app.ini]
            volumeMounts: [{name: config, mountPath: /config}]
          volumes: [{name: template, configMap: {name: template}}, {name: config, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "name=app\nport=8080"}}
