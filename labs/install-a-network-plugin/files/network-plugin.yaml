apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: network-plugin
  namespace: kube-system
spec:
  selector:
    matchLabels:
      k8s-app: network-plugin
  template:
    metadata:
      labels:
        k8s-app: network-plugin
    spec:
      priorityClassName: system-node-critical
      hostNetwork: true
      containers:
      - name: network-plugin
        image: kubeloop.dev/network-plugin:v1.0
        volumeMounts:
        - name: cni-config
          mountPath: /host/etc/cni/net.d
      volumes:
      - name: cni-config
        hostPath:
          path: /etc/cni/net.d
          type: DirectoryOrCreate
