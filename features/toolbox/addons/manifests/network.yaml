# A network plugin. Its pod on each node writes a file to /etc/cni/net.d, without which the node is not ready.
# It gives pods their addresses and enforces NetworkPolicies.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: network-plugin
  namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: network-plugin
  namespace: kube-system
  labels:
    k8s-app: network-plugin
spec:
  selector:
    matchLabels:
      k8s-app: network-plugin
  template:
    metadata:
      labels:
        k8s-app: network-plugin
    spec:
      serviceAccountName: network-plugin
      priorityClassName: system-node-critical
      hostNetwork: true
      tolerations:
      - operator: Exists
      containers:
      - name: network-plugin
        image: kubeloop.dev/network-plugin:v1.0
        securityContext:
          capabilities:
            add: [NET_ADMIN]
        volumeMounts:
        - name: cni-config
          mountPath: /host/etc/cni/net.d
      volumes:
      - name: cni-config
        hostPath:
          path: /etc/cni/net.d
          type: DirectoryOrCreate
