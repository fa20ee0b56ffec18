# A dump with one of each thing that an import must mend. All its private words begin with "acme".
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: acme-1, labels: {acme.com/disk: acmefast, type: acmebig, cores: "8"}}, spec: {podCIDR: 192.168.0.0/24, taints: [{key: acme, effect: PreferNoSchedule}]}, status: {capacity: {cpu: 8, memory: 8Gi, pods: 9, acme.com/chip: 1}}}
- {apiVersion: v1, kind: Node, metadata: {name: ip-10-77-3-9}, status: {capacity: {cpu: 8, memory: 8Gi, pods: 9}, conditions: [{type: Ready, status: "True"}, {type: acmeCheck, status: "True"}]}}
- {apiVersion: v1, kind: Node, metadata: {name: acme-dead}, spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}, status: {capacity: {cpu: 8, pods: 9}, conditions: [{type: Ready, status: Unknown}]}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: acmeweb, namespace: acme, annotations: {acme: hunter2}}
  spec:
    selector: {matchLabels: {app: acmeweb}}
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%}}
    template:
      metadata: {labels: {app: acmeweb}}
      spec: &web
        serviceAccountName: acme
        priorityClassName: acmehigh
        nodeSelector: {acme.com/disk: acmefast}
        affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: cores, operator: Gt, values: ["4"]}]}]}}}
        initContainers: [{name: acmeinit, image: acme/init, command: [login, hunter2]}, {name: acmeproxy, image: acme/proxy, restartPolicy: Always}]
        containers: [{name: acme, image: "acme/web:1", env: [{name: KEY, value: hunter2}], resources: {limits: {acme.com/chip: 1}}, volumeMounts: [{name: key, mountPath: /key}]}]
        volumes: [{name: key, secret: {secretName: acme}}]
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: acmeweb-7d9f, namespace: acme, labels: &labels {app: acmeweb, pod-template-hash: 7d9f}, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: acmeweb, uid: a, controller: true}]}
  spec: {selector: {matchLabels: *labels}, template: {metadata: {labels: *labels}, spec: *web}}
- apiVersion: v1
  kind: Pod
  metadata: {name: acmeweb-7d9f-x2k, namespace: acme, labels: *labels, creationTimestamp: "2027-05-01T00:00:00Z", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: acmeweb-7d9f, uid: b, controller: true}]}
  spec: {<<: *web, nodeName: acme-1, priority: 100}
- {apiVersion: v1, kind: Service, metadata: {name: acmeweb, namespace: acme}, spec: {type: LoadBalancer, clusterIP: 172.20.0.9, selector: {app: acmeweb}, ports: [{port: 80}]}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: acmeweb, namespace: acme}, spec: {minAvailable: 50%, selector: {matchLabels: {app: acmeweb}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: acmedb, namespace: acme}
  spec:
    serviceName: acmedb
    selector: {matchLabels: {app: acmedb}}
    template: {metadata: {labels: {app: acmedb}}, spec: {containers: &plain [{name: acme, image: postgres}]}}
    volumeClaimTemplates: [{metadata: {name: acmedata}, spec: &claim {accessModes: [ReadWriteOnce], storageClassName: acme, resources: {requests: {storage: 5Gi}}}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: acmedb-0, namespace: acme, labels: {app: acmedb, statefulset.kubernetes.io/pod-name: acmedb-0, controller-revision-hash: acmedb-66c}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: acmedb, uid: c, controller: true}]}
  spec: {nodeName: acme-1, containers: *plain, volumes: [{name: acmedata, persistentVolumeClaim: {claimName: acmedata-acmedb-0}}]}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: acmedata-acmedb-0, namespace: acme, annotations: {pv.kubernetes.io/bind-completed: "yes"}}, spec: {<<: *claim, volumeName: acme}, status: {phase: Bound}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: acme}
  spec:
    {accessModes: [ReadWriteOnce], storageClassName: acme, capacity: {storage: 5Gi}, local: {path: /acme}, claimRef: {namespace: acme, name: acmedata-acmedb-0},
     nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: type, operator: In, values: [acmebig]}]}]}}}
  status: {phase: Bound}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: acme}, provisioner: acme.com/disks, parameters: {key: hunter2}}
- {apiVersion: v1, kind: Pod, metadata: {name: acmeagent, namespace: kube-system, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: acme, uid: d}]}, spec: {nodeName: ip-10-77-3-9, hostNetwork: true, containers: *plain}}
- {apiVersion: v1, kind: Pod, metadata: {name: acmedone}, spec: {nodeName: acme-1, containers: *plain}, status: {phase: Succeeded}}
- {apiVersion: v1, kind: Pod, metadata: {name: acmelost}, spec: {nodeName: acme-9, containers: *plain}}
- {apiVersion: v1, kind: Secret, metadata: {name: acme}, stringData: {key: hunter2}}
