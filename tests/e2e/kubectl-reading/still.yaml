# Objects that are created after the controllers and the scheduler have been stopped. Those with a status get it through
# the subresource.
apiVersion: v1
kind: Pod
metadata: {name: everything, namespace: made, labels: {a: b}, annotations: {c: d}}
spec:
  serviceAccountName: app
  securityContext: {seccompProfile: {type: Localhost, localhostProfile: audit.json}}
  resources: {limits: {cpu: "4"}, requests: {cpu: "2"}}
  readinessGates: [{conditionType: example.com/warm}, {conditionType: example.com/unknown}]
  tolerations: [{key: z, operator: Exists}, {key: a, value: b, effect: NoExecute, tolerationSeconds: 0}]
  topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]
  containers:
  - name: main
    image: nginx
    command: [sh, -c]
    args: ["echo a\tb\necho c"]
    ports: [{containerPort: 80, hostPort: 8080}, {containerPort: 53, protocol: UDP}]
    securityContext: {seccompProfile: {type: Localhost, localhostProfile: own.json}}
    resources: {requests: {cpu: 250m, memory: 64Mi}, limits: {cpu: 1500m}}
    livenessProbe: {httpGet: {path: "/health?full=1", port: http, scheme: HTTPS}, initialDelaySeconds: 3}
    readinessProbe: {exec: {command: [cat, /tmp/ready]}}
    startupProbe: {tcpSocket: {port: 80}, failureThreshold: 30}
    envFrom: [{configMapRef: {name: settings}}, {prefix: DB_, secretRef: {name: login, optional: true}}]
    env:
    - {name: PLAIN, value: "one\ntwo"}
    - {name: EMPTY}
    - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: SPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
    - {name: UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
    - {name: LABEL, valueFrom: {fieldRef: {fieldPath: "metadata.labels['a']"}}}
    - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
    - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
    - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: requests.memory, divisor: 1Mi}}}
    - {name: ALL_MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
    - {name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode, optional: true}}}
    volumeMounts: [{name: memory, mountPath: /z}, {name: config, mountPath: /a, readOnly: true, subPath: site.conf}]
    volumeDevices: [{name: claim, devicePath: /dev/xvda}]
  - name: second
    image: busybox
    livenessProbe: {grpc: {port: 9000, service: health}}
    readinessProbe: {httpGet: {host: example.com, path: ready, port: 80}}
  volumes:
  - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
  - {name: config, configMap: {name: settings, optional: true}}
  - {name: secret, secret: {secretName: login}}
  - {name: host, hostPath: {path: /var/log, type: Directory}}
  - {name: claim, persistentVolumeClaim: {claimName: clone, readOnly: true}}
  - {name: share, nfs: {server: files.example.com, path: /srv}}
  - {name: driver, csi: {driver: example.com, volumeAttributes: {a: b, c: d}}}
  - name: facts
    downwardAPI:
      items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}, {path: cpu, resourceFieldRef: {containerName: main, resource: limits.cpu}}]
  - name: mixed
    projected: {sources: [{serviceAccountToken: {path: token}}, {downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}]}
  - name: scratch
    ephemeral:
      volumeClaimTemplate:
        metadata: {labels: {a: b, c: d}}
        spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status:
  reason: Odd
  message: Something happened
  nominatedNodeName: node-1
  conditions: [{type: example.com/warm, status: "True"}]
  containerStatuses:
  - name: main
    image: nginx
    imageID: ""
    ready: false
    restartCount: 7
    state: {waiting: {reason: CrashLoopBackOff, message: back-off}}
    lastState:
      terminated: {reason: OOMKilled, message: "too\nmuch", exitCode: 137, signal: 9, finishedAt: "2020-02-03T04:05:06Z"}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, namespace: made}
spec:
  schedule: 0 3 * * *
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 200
  jobTemplate: {spec: {completions: 3, activeDeadlineSeconds: 500, template: {spec: {restartPolicy: OnFailure, containers: [{name: c, image: busybox}]}}}}
status: {lastScheduleTime: "2020-02-03T03:00:00Z", active: [{name: nightly-1}, {name: nightly-2}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: paused, namespace: made}
spec: {schedule: "@daily", suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: made}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 9
  behavior: {scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 30}]}}
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
  - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}
  - {type: ContainerResource, containerResource: {name: cpu, container: c, target: {type: Utilization, averageUtilization: 70}}}
  - {type: Pods, pods: {metric: {name: packets}, target: {type: AverageValue, averageValue: 1k}}}
  - {type: Object, object: {metric: {name: hits}, describedObject: {kind: Ingress, name: main}, target: {type: Value, value: 2k}}}
  - {type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "30"}}}
status:
  currentReplicas: 2
  desiredReplicas: 3
  currentMetrics:
  - {type: Resource, resource: {name: cpu, current: {averageUtilization: 80, averageValue: 160m}}}
  - {type: Resource, resource: {name: memory, current: {averageValue: 20Mi}}}
  conditions: [{type: AbleToScale, status: "True", reason: Ready, message: it can, lastTransitionTime: "2020-02-03T04:05:06Z"}]
---
{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: plain, namespace: made}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}, maxReplicas: 2}}
---
apiVersion: v1
kind: Service
metadata: {name: front, namespace: made}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  loadBalancerSourceRanges: [10.0.0.0/8]
  ports: [{name: https, port: 443, targetPort: 8443}]
status: {loadBalancer: {ingress: [{ip: 192.0.2.1}, {hostname: front.example.com}]}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: front-1, namespace: made, labels: {kubernetes.io/service-name: front}}
addressType: IPv6
ports: [{name: https, port: 8443}]
endpoints:
- {addresses: ["fd00::1"], hostname: one, zone: a}
- {addresses: ["fd00::2"], conditions: {ready: false}}
---
apiVersion: v1
kind: Endpoints
metadata: {name: manual, namespace: made}
subsets:
- {addresses: [{ip: 10.9.0.1}], notReadyAddresses: [{ip: 10.9.0.2}, {ip: 10.9.0.3}], ports: [{port: 80}]}
- {notReadyAddresses: [{ip: 10.9.0.4}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: main, namespace: shop, labels: {a: b}, annotations: {c: d}}
spec:
  ingressClassName: edge
  tls: [{secretName: certificate, hosts: [a.test, b.test]}, {hosts: [c.test]}]
  rules:
  - host: a.test
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
      - {path: /solo, pathType: Exact, backend: {service: {name: solo, port: {name: http}}}}
      - {path: /wrong-port, pathType: Exact, backend: {service: {name: solo, port: {number: 81}}}}
  - http:
      paths:
      - {path: /gone, pathType: Prefix, backend: {service: {name: gone, port: {number: 80}}}}
      - {path: /files, pathType: Prefix, backend: {resource: {apiGroup: example.com, kind: Bucket, name: files}}}
status: {loadBalancer: {ingress: [{ip: 192.0.2.9}, {hostname: edge.example.com}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: fallback, namespace: shop}, spec: {defaultBackend: {service: {name: lonely, port: {number: 53}}}}}
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge}, spec: {controller: example.com/edge, parameters: {apiGroup: example.com, kind: Edge, name: one}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: made}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: rules, namespace: made}
spec:
  podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [b, a]}, {key: tier, operator: Exists}]}
  ingress:
  - from:
    - {podSelector: {matchLabels: {app: web}}, namespaceSelector: {}}
    - {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16, 10.2.0.0/16]}}
    ports: [{port: 80}, {port: dns, protocol: UDP}, {protocol: TCP}]
  - {}
  egress: [{to: [{namespaceSelector: {matchLabels: {team: a}}}, {ipBlock: {cidr: 0.0.0.0/0}}], ports: [{port: 1000, endPort: 2000}]}, {}]
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: only-out, namespace: made}, spec: {podSelector: {matchLabels: {a: b}}, policyTypes: [Egress]}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: example.com/fast
parameters: {type: ssd, iops: "3000"}
allowVolumeExpansion: true
mountOptions: [debug, noatime]
volumeBindingMode: WaitForFirstConsumer
allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, b]}, {key: rack, values: [r1]}]}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOncePod]
  local: {path: /mnt/local}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{key: zone, operator: In, values: [a, b]}, {key: disk, operator: Exists}]
      - matchExpressions: [{key: rack, operator: NotIn, values: [r1]}]
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: driver}, spec: {capacity: {storage: 500Mi}, accessModes: [ReadOnlyMany], volumeMode: Block, csi: {driver: example.com, volumeHandle: h1}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: cloud}, spec: {capacity: {storage: 1Ti}, accessModes: [ReadWriteOnce], awsElasticBlockStore: {volumeID: vol-1, fsType: ext4}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: clone, namespace: made}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: other}}
status: {conditions: [{type: Resizing, status: "True", message: growing, lastTransitionTime: "2020-02-03T04:05:06Z"}]}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: spare}
spec: {drivers: [{name: example.com, nodeID: n1, topologyKeys: [zone], allocatable: {count: 5}}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop, labels: {a: b}}
rules:
- {apiGroups: [""], resources: [pods, pods/log, configmaps, services], verbs: [get, list]}
- {apiGroups: ["", apps], resources: [pods, deployments/scale], verbs: [watch, get]}
- {apiGroups: [""], resources: [secrets], resourceNames: [login, registry], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: User, name: jane}, {kind: Group, name: dev}, {kind: ServiceAccount, name: app, namespace: shop}]
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: node-reader}, rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: node-reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: node-reader}
subjects: [{kind: User, name: jane}]
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: jane, labels: {a: b, c: d}}
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  expirationSeconds: 86400
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQnREQ0NBVm9DQVFBd2daQXhEVEFMQmdOVkJBTU1CR3BoYm1VeEREQUtCZ05WQkFvTUEyUmxkakVNTUFvRwpBMVVFQ2d3RGIzQnpNUXd3Q2dZRFZRUUxEQU4zWldJeEN6QUpCZ05WQkFZVEFrUkZNUTB3Q3dZRFZRUUhEQVJDCmIyNXVNUXd3Q2dZRFZRUUlEQU5PVWxjeER6QU5CZ05WQkFrTUJrMWhhVzRnTVRFT01Bd0dBMVVFRVF3Rk5UTXgKTVRFeENqQUlCZ05WQkFVVEFUY3dXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBUXdJREx4OGRaMQo5cG9mdXBNVDRTaGxqQ2NmWmhCbEZ3YzVqS0VmbU44Ykd5Nk92MGJwOGtPUzdiNXQxT1ZZYmpBTVNOTDBObE9mCjJ4TDlJQUFwUDlrbm9HY3daUVlKS29aSWh2Y05BUWtPTVZnd1ZqQlVCZ05WSFJFRVRUQkxnZ1poTG5SbGMzU0MKQm1JdWRHVnpkSWNFQ2dFQ0E0Y1EvUUFBQUFBQUFBQUFBQUFBQUFBQUFZRUxhbUZ1WlVCaExuUmxjM1NHRkhOdwphV1ptWlRvdkwyRXVkR1Z6ZEM5cVlXNWxNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJRHYyNFJqemVFRU1LcDMzCmpVVVNMOS9JZnJlS3NPU1JEdXpxNlA1U2Zja0xBaUVBOHlJOHBFV0NPWno3SklSMXJUcmxqMHZkWUowa3hYbG0KbnhsV1BtTUV3cU09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: bob}
spec:
  signerName: example.com/own
  usages: [client auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISU1IQUNBUUF3RGpFTU1Bb0dBMVVFQXd3RFltOWlNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRApRZ0FFYmJZbU9TSUt2Tkk2SENrS0NzMWlIeG55UU1hY0VpOWF6b0JoVHYzMXlvbFFtN0hRa3IzRGdzdGJBNE9lCmxvL2ljaC9iNm5zc2V2TVRwektaTUZQTjVhQUFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUNsOTM1cFlvRmIKTEZqZkovUlhlTXRNeU5jb2RhaGRHWlJIWk1GeHRLNStBQUlnRjdwa2FoQWFUK2hrWC9DcmJyR3JvSiswWDkrTgp2Z094M05XR2NSWDRXKzQ9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: big, namespace: made, labels: {a: b}}
spec:
  size: 12
  ratio: 12345678.5
  note: "first line\nsecond line"
  isShiny: true
  parts: [{name: a}, {name: b}]
  free: {podIPAddress: 1, apiURL: x, baseUrl: z, with-dash: true, ipv4: [[1, 2], null, a], snake_case: {}, TLS: null, small: 0.00001}
status: {phase: Fine}
---
{apiVersion: example.com/v1, kind: Widget, metadata: {name: small, namespace: made}, spec: {size: 3, ratio: 0.5}}
---
apiVersion: v1
kind: Event
metadata: {name: a, namespace: made}
involvedObject: {apiVersion: v1, kind: Pod, name: gone, namespace: made}
type: Warning
reason: BackOff
message: "  It failed \e[1magain  "
count: 5
firstTimestamp: "2015-01-01T00:00:00Z"
lastTimestamp: "2017-01-01T00:00:00Z"
---
apiVersion: v1
kind: Event
metadata: {name: b, namespace: made}
involvedObject: {apiVersion: apps/v1, kind: Deployment, name: gone, namespace: made}
type: Normal
reason: Scaled
action: Scale
message: "two\nlines"
reportingComponent: example.com/scaler
reportingInstance: one
eventTime: "2012-01-01T00:00:00.000000Z"
series: {count: 3, lastObservedTime: "2016-01-01T00:00:00.000000Z"}
---
{apiVersion: v1, kind: Event, metadata: {name: c, namespace: made}, involvedObject: {apiVersion: v1, kind: Service, name: front, namespace: made}, type: Normal, reason: Timeless}
