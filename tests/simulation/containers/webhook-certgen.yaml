apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: webhook-certgen
  description: kube-webhook-certgen makes a certificate once, and tells a webhook configuration its authority.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: scripts}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{kind: ServiceAccount, namespace: default, name: default}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: hook}
        webhooks:
        - name: hook.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Ignore
          clientConfig: {service: {namespace: default, name: hook}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: reader}
        spec:
          restartPolicy: Never
          initContainers:
          - name: create
            image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.0
            args: [create, "--host=hook,hook.default.svc,10.0.0.1", --namespace=default, --secret-name=hook]
          - name: again
            image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.0
            args: [create, --host=hook, --namespace=default, --secret-name=hook]
          - name: patch
            image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.0
            args: [patch, --webhook-name=hook, --patch-mutating=false, --patch-failure-policy=Fail, --namespace=default, --secret-name=hook]
          - {name: bytes, image: "bitnami/kubectl:1.33", args: [get, secret, hook, -o, "jsonpath={.data}"]}  # must repeat with the seed
          containers:
          - name: main
            image: "dtzar/helm-kubectl"
            command: [bash, -c]
            args:
            - |
              part() { kubectl get secret hook -o jsonpath="{.data.$1}"; }
              for name in ca cert key; do part $name | base64 -d | head -1; done
              kubectl get validatingwebhookconfiguration hook -o jsonpath='{.webhooks[0].failurePolicy}{"\n"}'
              [ "$(kubectl get validatingwebhookconfiguration hook -o jsonpath='{..caBundle}')" = "$(part ca)" ] && echo same
  - wait: {object: pod/default/reader, shows: {STATUS: Completed}, within: 5m}
  - assert:
      logs:
        pod: reader
        equals: |-
          -----BEGIN CERTIFICATE-----
          -----BEGIN CERTIFICATE-----
          -----BEGIN PRIVATE KEY-----
          Fail
          same
  - assert: {logs: {pod: reader, container: again, contains: secret already exists}}
