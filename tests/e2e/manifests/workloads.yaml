# What keeps pods running.
# The usual way to run an app.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "nginx:1.27", ports: [{containerPort: 80}]}]}
---
# One pod after the other is replaced, and each must work for ten seconds.
apiVersion: apps/v1
kind: Deployment
metadata: {name: careful}
spec:
  replicas: 4
  minReadySeconds: 10
  progressDeadlineSeconds: 120
  revisionHistoryLimit: 3
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: careful}}
  template:
    metadata: {labels: {app: careful}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
# All old pods end before the new ones start.
apiVersion: apps/v1
kind: Deployment
metadata: {name: one-at-a-time}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: one-at-a-time}}
  template:
    metadata: {labels: {app: one-at-a-time}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
# Changes wait until it is resumed.
apiVersion: apps/v1
kind: Deployment
metadata: {name: paused}
spec:
  paused: true
  selector: {matchExpressions: [{key: app, operator: In, values: [paused]}]}
  template:
    metadata: {labels: {app: paused}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: replicas}
spec:
  replicas: 2
  selector: {matchLabels: {app: replicas}}
  template:
    metadata: {labels: {app: replicas}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
# The older form of a ReplicaSet.
apiVersion: v1
kind: ReplicationController
metadata: {name: older}
spec:
  replicas: 1
  selector: {app: older}
  template:
    metadata: {labels: {app: older}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
# Pods with names and disks that stay.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: members
  replicas: 3
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      containers: [{name: main, image: "postgres:17", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Pods that start all at once, from number 5, and whose disks go with them.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  serviceName: members
  podManagementPolicy: Parallel
  ordinals: {start: 5}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec: {containers: [{name: main, image: "redis:7"}]}
---
# An update that only the last members get.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: canary}
spec:
  serviceName: members
  replicas: 5
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 4}}
  selector: {matchLabels: {app: canary}}
  template:
    metadata: {labels: {app: canary}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
# One pod on each node, also on those with a taint.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  updateStrategy: {rollingUpdate: {maxUnavailable: 10%}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      tolerations: [{operator: Exists, effect: NoSchedule}]
      containers: [{name: main, image: "nginx:1.27"}]
---
# One pod on some nodes, replaced only when somebody deletes it.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: disk-agent}
spec:
  selector: {matchLabels: {app: disk-agent}}
  updateStrategy: {type: OnDelete}
  template:
    metadata: {labels: {app: disk-agent}}
    spec: {nodeSelector: {disk: fast}, containers: [{name: main, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: template}
template: {spec: {containers: [{name: main, image: "nginx:1.27"}]}}
---
# A state that a controller has stored.
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: database-1}
revision: 1
data: {spec: {template: {}}}
---
# As many pods as the load needs.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: by-cpu}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 10
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]
---
# Quickly up, slowly down.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: slowly-down}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: careful}
  maxReplicas: 20
  behavior:
    scaleUp: {stabilizationWindowSeconds: 0, policies: [{type: Percent, value: 100, periodSeconds: 15}]}
    scaleDown:
      stabilizationWindowSeconds: 300
      selectPolicy: Min
      policies: [{type: Pods, value: 1, periodSeconds: 60}]
  metrics:
  - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: 1k}}}
  - type: External
    external: {metric: {name: waiting, selector: {matchLabels: {queue: a}}}, target: {type: Value, value: "30"}}
---
# How many pods must stay when nodes are emptied.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two-stay}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
---
# How many may be missing; pods that do not work anyway may always go.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: one-may-go}
spec: {maxUnavailable: 20%, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app: careful}}}
