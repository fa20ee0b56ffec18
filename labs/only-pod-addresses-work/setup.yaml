apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: only-pod-addresses-work
  description: kube-proxy looks for its configuration in a file that does not exist.
spec:
  cluster: {nodes: 2}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=web"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: {{ns}}}
      spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 5678}]}
  - apply:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: client, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: client}}
        template:
          metadata: {labels: {app: client}}
          spec:
            tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
            containers: [{name: client, image: "busybox:1.36", command: [sleep, infinity]}]
  - wait: {objects: pods, namespace: {{ns}}, condition: Ready, count: 4, within: 3m}
  - patch:
      object: daemonset/kube-system/kube-proxy
      with:
        spec:
          template:
            spec:
              containers:
              - name: kube-proxy
                command:
                - /usr/local/bin/kube-proxy
                - --config=/var/lib/kube-proxy/{{file}}
                - --hostname-override=$(NODE_NAME)
  - delete: {objects: pods, namespace: kube-system, selector: k8s-app=kube-proxy}
  - sleep: 10m
  - assert: {reaches: {selector: app=client, namespace: {{ns}}, to: "web:80", blocked: true, reason: kube-proxy}}
