apiVersion: v1
kind: ServiceAccount
metadata:
  name: cache-operator
  namespace: operators
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cache-operator
rules:
- {apiGroups: [store.example.com], resources: [caches], verbs: [get, list, patch]}
- {apiGroups: [apps], resources: [deployments], verbs: [get, create, patch]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache-operator
  namespace: operators
spec:
  selector:
    matchLabels: {app: cache-operator}
  template:
    metadata:
      labels: {app: cache-operator}
    spec:
      serviceAccountName: cache-operator
      terminationGracePeriodSeconds: 1
      containers:
      - name: operator
        image: bitnami/kubectl:1.34
        env:
        - {name: WATCH_NAMESPACE, value: default}
        command:
        - bash
        - -c
        - |
          k() { kubectl -n "$WATCH_NAMESPACE" "$@"; }
          reconcile() {
            members=$(k get cache "$1" -o jsonpath='{.spec.cluster.members}')
            k apply -f - <<END | grep -v unchanged
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: $1
            ownerReferences:
            - apiVersion: store.example.com/v1alpha2
              kind: Cache
              name: $1
              uid: "$(k get cache "$1" -o jsonpath='{.metadata.uid}')"
              controller: true
          spec:
            replicas: $members
            selector: {matchLabels: {cache: $1}}
            template:
              metadata: {labels: {cache: $1}}
              spec: {containers: [{name: redis, image: "redis:7.4"}]}
          END
            phase=Starting
            [ "$(k get deployment "$1" -o jsonpath='{.status.readyReplicas}')" = "$members" ] && phase=Ready
            k patch cache "$1" --type=merge -p "{\"status\": {\"phase\": \"$phase\"}}" >/dev/null
          }
          echo "serving the namespace $WATCH_NAMESPACE"
          while true; do
            for name in $(k get caches -o jsonpath='{.items[*].metadata.name}'); do reconcile "$name"; done
            sleep 2
          done
