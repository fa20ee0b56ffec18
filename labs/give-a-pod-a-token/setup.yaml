apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: give-a-pod-a-token
  description: A pod uses a token from a Secret, and has the automatic one as well.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: inventory, namespace: "{{ns}}"}}
    - apiVersion: v1
      kind: Secret
      type: kubernetes.io/service-account-token
      metadata:
        name: inventory-token
        namespace: "{{ns}}"
        annotations: {kubernetes.io/service-account.name: inventory}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: inventory, namespace: "{{ns}}"}
      rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: inventory, namespace: "{{ns}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: inventory}
      subjects: [{kind: ServiceAccount, name: inventory, namespace: "{{ns}}"}]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: inventory, namespace: "{{ns}}"}
      spec:
        strategy: {type: Recreate}
        selector: {matchLabels: {app: inventory}}
        template:
          metadata: {labels: {app: inventory}}
          spec:
            terminationGracePeriodSeconds: 1
            volumes: [{name: token, secret: {secretName: inventory-token}}]
            containers:
            - name: app
              image: curlimages/curl:8.11.1
              command:
              - sh
              - -c
              - |
                while true; do
                  curl -sk -o /dev/null -w '%{http_code}\n' \
                    -H "Authorization: Bearer $(cat /var/run/inventory/token)" \
                    https://kubernetes.default.svc/api/v1/namespaces/{{ns}}/pods
                  sleep 30
                done
              volumeMounts: [{name: token, mountPath: /var/run/inventory}]
            - {name: exporter, image: "busybox:1.36", command: [sleep, infinity]}
  - sleep: 5m
  - assert: {object: "deployment/{{ns}}/inventory", condition: Available}
