# Objects that the controllers, the scheduler and the kubelets act on. Most pods have no token, because kubectl 1.32
# describes its volume differently.
{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: a}, annotations: {owner: jane}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: limited}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: empty}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: made}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: live}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: app, namespace: shop, labels: {app: web}}
automountServiceAccountToken: false
imagePullSecrets: [{name: registry}, {name: gone}]
secrets: [{name: login}]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: made}, automountServiceAccountToken: false}
---
apiVersion: v1
kind: Secret
metadata: {name: app-token, namespace: shop, annotations: {kubernetes.io/service-account.name: app}}
type: kubernetes.io/service-account-token
---
{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: "s3cret <&>"}}
---
apiVersion: v1
kind: Secret
metadata: {name: registry, namespace: shop, labels: {a: b}}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{"auths":{}}'}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: shop
  labels: {app: web, example.com/tier: front}
  annotations:
    lines: "one\ntwo\n"
    long: x01234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012
data: {site.conf: "a\tb\nlönger\tc\td\r\n\e[1m<end> & more\n"}
binaryData: {blob: AAECAw==}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: several, namespace: shop}, data: {b: "2", a: "1", c: ""}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: nothing, namespace: shop}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high, annotations: {a: b, c: d}}, value: 1000, description: For the shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop, labels: {app: web}}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, example.com/tier: front}}
    spec:
      serviceAccountName: app
      containers:
      - name: nginx
        image: nginx:1.27
        ports: [{containerPort: 80}]
        resources: {requests: {cpu: 50m, memory: 32Mi}, limits: {memory: 64Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop, labels: {app: api}}
spec:
  replicas: 0
  minReadySeconds: 5
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: api}
    matchExpressions: [{key: track, operator: In, values: [stable, canary]}, {key: debug, operator: DoesNotExist}]
  template:
    metadata: {labels: {app: api, track: stable}, annotations: {a: b, c: d}}
    spec:
      priorityClassName: high
      nodeSelector: {disk: ssd, zone: a}
      tolerations: [{key: b, value: c, effect: NoSchedule}, {operator: Exists}]
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: api}}}
      - {maxSkew: 2, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}
      initContainers: [{name: wait, image: busybox, command: [sh, -c, "echo 1\necho 2"]}]
      containers:
      - name: api
        image: nginx:1.27
        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        volumeMounts: [{name: cache, mountPath: /cache}]
      volumes: [{name: cache, emptyDir: {}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      serviceAccountName: app
      containers: [{name: redis, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - metadata: {name: data, labels: {a: b, c: d}}
    spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: shop}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      serviceAccountName: app
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: agent, image: busybox, args: [sleep, "9999"]}]
---
apiVersion: v1
kind: ReplicationController
metadata: {name: old, namespace: shop}
spec:
  template:
    metadata: {labels: {app: old}}
    spec: {serviceAccountName: app, containers: [{name: old, image: "nginx:1.27"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: done, namespace: shop}
spec:
  completions: 2
  parallelism: 2
  completionMode: Indexed
  activeDeadlineSeconds: 600
  ttlSecondsAfterFinished: 9999
  template: {spec: {serviceAccountName: app, restartPolicy: Never, containers: [{name: c, image: busybox, command: ["true"]}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: failed, namespace: shop}
spec:
  backoffLimit: 0
  template: {spec: {serviceAccountName: app, restartPolicy: Never, containers: [{name: c, image: busybox, command: ["false"]}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: solo, namespace: shop, labels: {app: solo}}
spec:
  serviceAccountName: app
  automountServiceAccountToken: true
  priorityClassName: high
  initContainers:
  - {name: sidecar, image: busybox, restartPolicy: Always, args: [sleep, "9999"], resources: {requests: {cpu: 10m}}}
  - {name: setup, image: busybox, command: ["true"], resources: {requests: {cpu: 300m}, limits: {cpu: 400m}}}
  containers:
  - {name: main, image: "nginx:1.27", ports: [{name: http, containerPort: 80}], resources: {limits: {cpu: 100m, memory: 100M}}}
---
apiVersion: v1
kind: Pod
metadata: {name: unplaced, namespace: shop}
spec: {serviceAccountName: app, nodeSelector: {nowhere: "true"}, containers: [{name: c, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: leaving, namespace: shop}
spec:
  serviceAccountName: app
  terminationGracePeriodSeconds: 3600
  containers: [{name: c, image: busybox, command: [sh, -c, "trap '' TERM; sleep 9999"]}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop, labels: {app: web}}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop}, spec: {clusterIP: None, selector: {app: db}}}
---
{apiVersion: v1, kind: Service, metadata: {name: outside, namespace: shop}, spec: {type: ExternalName, externalName: db.example.com}}
---
{apiVersion: v1, kind: Service, metadata: {name: lonely, namespace: shop}, spec: {selector: {app: none}, ports: [{port: 53, protocol: UDP}]}}
---
apiVersion: v1
kind: Service
metadata: {name: solo, namespace: shop}
spec:
  type: NodePort
  selector: {app: solo}
  externalIPs: [192.0.2.7]
  sessionAffinity: ClientIP
  ports: [{name: http, port: 80, targetPort: http}, {name: metrics, port: 9090}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk, labels: {a: b}}
spec: {storageClassName: manual, capacity: {storage: 2Gi}, accessModes: [ReadWriteMany, ReadWriteOnce], hostPath: {path: /mnt/disk}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: leaving, namespace: shop, finalizers: [example.com/keep]}
spec: {storageClassName: "", accessModes: [ReadOnlyMany], resources: {requests: {storage: 9Ti}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: unset, namespace: shop}, spec: {maxUnavailable: 1}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: limited}
spec: {hard: {pods: "10", requests.cpu: 1500m, limits.memory: 2Gi}, scopes: [NotTerminating, NotBestEffort]}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: counts, namespace: limited}, spec: {hard: {configmaps: "5"}}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: sizes, namespace: limited}
spec:
  limits:  # one resource each, because kubectl lists several in random order
  - {type: Container, min: {cpu: 10m}, max: {cpu: "2"}, default: {cpu: 500m}, maxLimitRequestRatio: {cpu: "4"}}
  - {type: PersistentVolumeClaim, max: {storage: 5Gi}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, singular: widget, kind: Widget, shortNames: [wd], categories: [toys]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Size, type: integer, jsonPath: .spec.size}
    - {name: Ratio, type: number, jsonPath: .spec.ratio}
    - {name: Note, type: string, jsonPath: .spec.note}
    - {name: Shiny, type: boolean, jsonPath: .spec.isShiny, priority: 1}
    schema:
      openAPIV3Schema:
        type: object
        description: |-
          A widget is described by a text that is long enough to be broken into several lines,  with two spaces, größer.

            - an indented line with https://example.com/a/very/long/address/that/does/not/fit/into/any/line/of/the/output/at/all in it
        properties:
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
          spec:
            type: object
            required: [size]
            properties:
              size: {type: integer, description: The size.}
              ratio: {type: number}
              note: {type: string}
              isShiny: {type: boolean}
              color: {type: string, enum: ["", red, green, blue, black], description: The color.}
              port: {x-kubernetes-int-or-string: true}
              free: {type: object, x-kubernetes-preserve-unknown-fields: true}
              parts:
                type: array
                description: The parts.
                items: {type: object, description: One part., properties: {name: {type: string, enum: [a, b]}}}
              byName:
                type: object
                additionalProperties: {type: array, items: {type: object, properties: {count: {type: integer}}}}
