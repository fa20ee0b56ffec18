apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-service-variables
  description: A pod has variables for the Services that existed when it started.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: early, labels: {app: early}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/early, condition: Ready, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {app: web}}
        spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {reachable: {service: web}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: late}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["echo $WEB_SERVICE_PORT $KUBERNETES_SERVICE_PORT; wget -q --spider $WEB_SERVICE_HOST"]
  - wait: {object: pod/default/late, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: late, equals: 80 443}}
  - exec-in: {pod: early, command: [printenv, WEB_SERVICE_HOST], exitCode: 1}
  - exec-in:
      pod: early
      command:
      - sh
      - -c
      - |
        echo $(KUBERNETES_SERVICE_PORT=1 sh -c 'echo $KUBERNETES_SERVICE_PORT') $KUBERNETES_SERVICE_PORT \
          $(unset KUBERNETES_PORT; sh -c 'echo ${KUBERNETES_PORT-gone}') $(env | grep -c ^KUBERNETES_) $(env -i env | wc -l)
      stdout: {contains: 1 443 gone 8 0}
