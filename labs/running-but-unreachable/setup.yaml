apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: running-but-unreachable
  description: A readiness probe asks for a page that the server does not have.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 2
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers:
            - name: web
              image: "nginx:1.27"
              readinessProbe: {httpGet: {path: /{{path}}, port: 80}, periodSeconds: 3}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec: {selector: {app: {{app}}}, ports: [{port: 80}]}
  # The script in nodes/ uses the API through this pod.
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: lab-grading}}
  - wait: {object: serviceaccount/lab-grading/default, within: 60s}
  - apply:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: lab-grading, namespace: {{ns}}}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: [{kind: ServiceAccount, name: default, namespace: lab-grading}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: grader, namespace: lab-grading}
      spec: {containers: [{name: kubectl, image: "bitnami/kubectl:1.34", command: [sleep, infinity]}]}
  - sleep: 5m
  - assert: {object: pod/lab-grading/grader, condition: Ready}
  - assert: {objects: pods, namespace: {{ns}}, shows: {STATUS: Running, READY: 0/1}, count: 2}
