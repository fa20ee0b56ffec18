# A very small cluster, as `kubectl get nodes,pods,secrets -A -o yaml` prints it (shortened).
apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    labels:
      kubernetes.io/hostname: large
      topology.kubernetes.io/zone: east
    name: large
  status:
    allocatable:
      cpu: "16"
      memory: 64Gi
      pods: "110"
    conditions:
    - status: "True"
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    labels:
      kubernetes.io/hostname: small
      topology.kubernetes.io/zone: west
    name: small
  status:
    allocatable:
      cpu: "4"
      memory: 16Gi
      pods: "110"
    conditions:
    - status: "True"
      type: Ready
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-03-02T08:00:00Z"
    name: cart
    namespace: shop
  spec:
    containers:
    - env:
      - name: PASSWORD
        value: hunter2
      image: registry.example/shop/cart:1.4
      name: main
      resources:
        requests:
          cpu: "1"
          memory: 4Gi
    nodeName: large
  status:
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-03-02T08:00:00Z"
    name: search
    namespace: shop
  spec:
    affinity:
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - preference:
            matchExpressions:
            - key: topology.kubernetes.io/zone
              operator: In
              values:
              - west
          weight: 1
    containers:
    - env:
      - name: PASSWORD
        value: hunter2
      image: registry.example/shop/search:1.4
      name: main
      resources:
        requests:
          cpu: "3"
          memory: 12Gi
    nodeName: small
  status:
    phase: Running
- apiVersion: v1
  data:
    password: aHVudGVyMg==
  kind: Secret
  metadata:
    name: database
    namespace: shop
kind: List
