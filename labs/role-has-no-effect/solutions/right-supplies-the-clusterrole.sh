# Keeps the binding: corrects its subject, and makes the ClusterRole that it names.
kubectl create -f - <<END
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: scaler}
rules:
- {apiGroups: [""], resources: [pods], verbs: [list]}
- {apiGroups: [apps], resources: [deployments], resourceNames: [web], verbs: [get]}
- {apiGroups: [apps], resources: [deployments/scale], resourceNames: [web], verbs: [patch]}
END
kubectl -n {{ns}} patch rolebinding scaler --type=json -p '[{op: replace, path: /subjects/0/namespace, value: {{ns}}}]'
kubectl -n {{ns}} --as system:serviceaccount:{{ns}}:scaler scale deployment web --replicas 2
