# Volumes, and where they come from.
# Empty folders, one of them in memory.
apiVersion: v1
kind: Pod
metadata: {name: empty-folders}
spec:
  volumes: [{name: scratch, emptyDir: {sizeLimit: 500Mi}}, {name: fast, emptyDir: {medium: Memory}}]
  containers:
  - name: main
    image: nginx:1.27
    volumeMounts: [{name: scratch, mountPath: /scratch}, {name: fast, mountPath: /fast}]
---
# A folder of the node, whose mounts appear in the container too.
apiVersion: v1
kind: Pod
metadata: {name: folder-of-the-node}
spec:
  volumes: [{name: logs, hostPath: {path: /var/log, type: Directory}}]
  containers:
  - {name: main, image: "nginx:1.27", volumeMounts: [{name: logs, mountPath: /logs, mountPropagation: HostToContainer}]}
---
# Some entries of a ConfigMap as files, and one file in the middle of a folder.
apiVersion: v1
kind: Pod
metadata: {name: configuration-files}
spec:
  volumes:
  - {name: settings, configMap: {name: settings, items: [{key: app.conf, path: conf/app.conf}], defaultMode: 0440}}
  containers:
  - name: main
    image: nginx:1.27
    volumeMounts: [{name: settings, mountPath: /etc/app.conf, subPath: conf/app.conf}]
---
# A Secret as files that only their owner reads.
apiVersion: v1
kind: Pod
metadata: {name: secret-files}
spec:
  volumes: [{name: password, secret: {secretName: password, defaultMode: 256, optional: true}}]
  containers:
  - {name: main, image: "nginx:1.27", volumeMounts: [{name: password, mountPath: /etc/password, readOnly: true}]}
---
# Several sources in one folder, with a token for another service.
apiVersion: v1
kind: Pod
metadata: {name: projected-files}
spec:
  volumes:
  - name: all
    projected:
      sources:
      - configMap: {name: settings}
      - secret: {name: password, items: [{key: password, path: secret/password}]}
      - downwardAPI: {items: [{path: labels, fieldRef: {apiVersion: v1, fieldPath: metadata.labels}}]}
      - serviceAccountToken: {audience: vault, expirationSeconds: 3600, path: token}
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: all, mountPath: /all}]}]
---
# What the cluster knows about the pod, as files.
apiVersion: v1
kind: Pod
metadata: {name: downward-files, annotations: {build: "7"}}
spec:
  volumes:
  - name: info
    downwardAPI:
      items:
      - {path: annotations, fieldRef: {apiVersion: v1, fieldPath: metadata.annotations}}
      - {path: cpu, resourceFieldRef: {containerName: main, resource: limits.cpu, divisor: 1m}}
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: info, mountPath: /info}]}]
---
# A folder of the volume for each pod.
apiVersion: v1
kind: Pod
metadata: {name: folder-by-name}
spec:
  volumes: [{name: logs, emptyDir: {}}]
  containers:
  - name: main
    image: nginx:1.27
    env: [{name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
    volumeMounts: [{name: logs, mountPath: /logs, subPathExpr: $(NAME)}]
---
# The files of an image.
apiVersion: v1
kind: Pod
metadata: {name: image-files}
spec:
  volumes: [{name: model, image: {reference: "example/model:1", pullPolicy: IfNotPresent}}]
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: model, mountPath: /model}]}]
---
# A volume of a driver that lives as long as the pod, and one that is claimed for it.
apiVersion: v1
kind: Pod
metadata: {name: volumes-of-the-pod}
spec:
  volumes:
  - {name: inline, csi: {driver: files.example.com, volumeAttributes: {size: small}}}
  - name: claimed
    ephemeral:
      volumeClaimTemplate:
        metadata: {labels: {of: pod}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  containers:
  - name: main
    image: nginx:1.27
    volumeMounts: [{name: inline, mountPath: /inline}, {name: claimed, mountPath: /claimed}]
---
# A share of another server.
apiVersion: v1
kind: Pod
metadata: {name: network-share}
spec:
  volumes: [{name: share, nfs: {server: files.example.com, path: /exports, readOnly: true}}]
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: share, mountPath: /share}]}]
---
# A class for which a driver makes volumes, where the pod runs.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: disks.example.com
parameters: {type: ssd}
reclaimPolicy: Delete
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [a, b]}]}]
mountOptions: [noatime]
---
# The class of claims that name none.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: usual, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: disks.example.com
---
# Features of a volume that may change while it is used.
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: gold}
driverName: disks.example.com
parameters: {iops: "5000"}
---
# A disk of one node.
apiVersion: v1
kind: PersistentVolume
metadata: {name: local-disk, labels: {disk: local}}
spec:
  capacity: {storage: 100Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: local
  local: {path: /mnt/disk}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [special]}]}]
---
# A volume of a driver that is reserved for one claim.
apiVersion: v1
kind: PersistentVolume
metadata: {name: reserved}
spec:
  capacity: {storage: 5Gi}
  accessModes: [ReadWriteMany, ReadOnlyMany]
  claimRef: {namespace: concepts, name: reserved}
  csi: {driver: disks.example.com, volumeHandle: disk-7, fsType: ext4}
---
# A claim for storage, and the pod that uses it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: fast
  accessModes: [ReadWriteOncePod]
  resources: {requests: {storage: 8Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: uses-a-claim}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
---
# A claim for one of the volumes that exist.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: existing}
spec:
  storageClassName: local
  accessModes: [ReadWriteOnce]
  selector: {matchLabels: {disk: local}}
  resources: {requests: {storage: 50Gi}, limits: {storage: 200Gi}}
---
# A copy of another claim.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: copy}
spec:
  storageClassName: fast
  accessModes: [ReadWriteOnce]
  dataSource: {kind: PersistentVolumeClaim, name: data}
  resources: {requests: {storage: 8Gi}}
---
# A disk without a file system.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: raw}
spec: {storageClassName: fast, volumeMode: Block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: raw-disk}
spec:
  volumes: [{name: disk, persistentVolumeClaim: {claimName: raw}}]
  containers: [{name: main, image: "nginx:1.27", volumeDevices: [{name: disk, devicePath: /dev/xvda}]}]
---
# What a driver can do.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: files.example.com}
spec: {attachRequired: false, podInfoOnMount: true, volumeLifecycleModes: [Ephemeral, Persistent], fsGroupPolicy: File}
---
# How much space it has left.
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: zone-a}
storageClassName: fast
nodeTopology: {matchLabels: {topology.kubernetes.io/zone: a}}
capacity: 500Gi
---
# The drivers on one node, and a volume that is attached to it.
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: special}
spec:
  drivers:
  - {name: disks.example.com, nodeID: node-7, topologyKeys: [topology.kubernetes.io/zone], allocatable: {count: 20}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: reserved-on-special}
spec: {attacher: disks.example.com, nodeName: special, source: {persistentVolumeName: reserved}}
