# Who may do what, and how much.
# An account for pods, whose token they do not get by themselves.
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
automountServiceAccountToken: false
imagePullSecrets: [{name: registry}]
---
apiVersion: v1
kind: Pod
metadata: {name: as-robot}
spec:
  serviceAccountName: robot
  automountServiceAccountToken: true
  containers: [{name: main, image: "nginx:1.27"}]
---
# A token that does not expire.
apiVersion: v1
kind: Secret
metadata: {name: robot-token, annotations: {kubernetes.io/service-account.name: robot}}
type: kubernetes.io/service-account-token
---
# Reading in one namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [pods, pods/log], verbs: [get, list, watch]}]
---
# One object.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: one-config}
rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get, update]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: readers}
subjects:
- {kind: ServiceAccount, name: robot, namespace: concepts}
- {kind: User, name: jane, apiGroup: rbac.authorization.k8s.io}
roleRef: {kind: Role, name: reader, apiGroup: rbac.authorization.k8s.io}
---
# A role that consists of others.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: monitoring}
aggregationRule: {clusterRoleSelectors: [{matchLabels: {example.com/monitoring: "yes"}}]}
---
# A part of it, with paths that belong to no object.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: monitoring-endpoints, labels: {example.com/monitoring: "yes"}}
rules:
- {apiGroups: [""], resources: [services, endpoints], verbs: [list]}
- {nonResourceURLs: [/healthz, /metrics/*], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: monitoring}
subjects: [{kind: Group, name: operators, apiGroup: rbac.authorization.k8s.io}]
roleRef: {kind: ClusterRole, name: monitoring, apiGroup: rbac.authorization.k8s.io}
---
# A person asks for a certificate.
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: jane}
spec:
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 86400
  usages: [client auth]
  request: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHZ01GUUNBUUF3SVRFUU1BNEdBMVVFQ2d3SGNtVmhaR1Z5Y3pF\
    Tk1Bc0dBMVVFQXd3RWFtRnVaVEFxTUFVRwpBeXRsY0FNaEFNSGYzRFVYbEd2Z09BbldHODU3T2Q2Wm5YQ3RpMjd0YWZBSWg3eVZt\
    dFFSb0FBd0JRWURLMlZ3CkEwRUFaREJzMnV4aGxCSEtwZVQ1UkdUbTd0UE9ibWRIcGZVOWw4aEFGOGpTSFJGMGttZVcvbFhTNkJK\
    ak93YmIKQVd3aHo2eXYyTjloNlhuOHFFVVhSRjRBRHc9PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"
---
# Who leads.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader}
spec: {holderIdentity: one, leaseDurationSeconds: 15, renewTime: "2026-01-01T00:00:00.000000Z", leaseTransitions: 3}
---
# Requests of some users wait, so that they do not hinder others.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: reports}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 5
    limitResponse: {type: Queue, queuing: {queues: 16, handSize: 4, queueLengthLimit: 50}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: reports}
spec:
  priorityLevelConfiguration: {name: reports}
  matchingPrecedence: 5000
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects: [{kind: ServiceAccount, serviceAccount: {name: robot, namespace: concepts}}]
    resourceRules: [{verbs: [list], apiGroups: ["*"], resources: ["*"], namespaces: ["*"]}]
---
# A namespace for strangers: only harmless pods, not too many, and not too large.
apiVersion: v1
kind: Namespace
metadata:
  name: strangers
  labels: {pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: latest}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: strangers}
spec: {hard: {requests.cpu: "4", requests.memory: 8Gi, limits.cpu: "8", limits.memory: 16Gi}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: strangers}
spec:
  hard:
    count/deployments.apps: "5"
    services.nodeports: "0"
    persistentvolumeclaims: "4"
    fast.storageclass.storage.k8s.io/requests.storage: 50Gi
---
# Only for pods of a priority.
apiVersion: v1
kind: ResourceQuota
metadata: {name: important-pods, namespace: strangers}
spec:
  hard: {pods: "2"}
  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [important]}]}
---
apiVersion: v1
kind: LimitRange
metadata: {name: sizes, namespace: strangers}
spec:
  limits:
  - {type: Container, default: {cpu: 500m}, defaultRequest: {cpu: 100m}, max: {cpu: "2"}, min: {cpu: 50m}}
  - {type: Pod, max: {memory: 4Gi}, maxLimitRequestRatio: {cpu: "10"}}
  - {type: PersistentVolumeClaim, max: {storage: 10Gi}, min: {storage: 1Gi}}
