# Pods: one document for each thing that a pod can say about its containers.
# The smallest pod.
apiVersion: v1
kind: Pod
metadata: {name: smallest}
spec: {containers: [{name: main, image: "nginx:1.27"}]}
---
# Two containers that share a folder.
apiVersion: v1
kind: Pod
metadata: {name: shared-folder}
spec:
  volumes: [{name: pages, emptyDir: {}}]
  containers:
  - {name: web, image: "nginx:1.27", volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html, readOnly: true}]}
  - name: writer
    image: busybox:1.36
    command: [sh, -c, "while true; do date > /pages/index.html; sleep 5; done"]
    volumeMounts: [{name: pages, mountPath: /pages}]
---
# Init containers run one after the other, before the others.
apiVersion: v1
kind: Pod
metadata: {name: init-containers}
spec:
  initContainers:
  - {name: wait, image: "busybox:1.36", command: [sh, -c, "until nslookup db; do sleep 1; done"]}
  - {name: migrate, image: "busybox:1.36", command: ["true"]}
  containers: [{name: main, image: "nginx:1.27"}]
---
# A sidecar is an init container that keeps running.
apiVersion: v1
kind: Pod
metadata: {name: sidecar}
spec:
  initContainers:
  - {name: logs, image: "busybox:1.36", restartPolicy: Always, command: [tail, -F, /var/log/app.log]}
  containers: [{name: main, image: "nginx:1.27"}]
---
# A container is restarted when its liveness probe fails.
apiVersion: v1
kind: Pod
metadata: {name: liveness-http}
spec:
  containers:
  - name: main
    image: nginx:1.27
    ports: [{name: web, containerPort: 80}]
    livenessProbe:
      httpGet: {path: /healthz, port: web, httpHeaders: [{name: X-Probe, value: "yes"}]}
      initialDelaySeconds: 3
      periodSeconds: 5
---
# A pod receives no traffic until its readiness probe succeeds.
apiVersion: v1
kind: Pod
metadata: {name: readiness-exec}
spec:
  containers:
  - name: main
    image: nginx:1.27
    readinessProbe: {exec: {command: [cat, /tmp/ready]}, successThreshold: 2, timeoutSeconds: 2}
---
# A startup probe gives a slow container time.
apiVersion: v1
kind: Pod
metadata: {name: startup-tcp}
spec:
  containers:
  - name: main
    image: nginx:1.27
    startupProbe: {tcpSocket: {port: 80}, failureThreshold: 30, periodSeconds: 10}
    livenessProbe: {tcpSocket: {port: 80}, terminationGracePeriodSeconds: 5}
---
# The probe of a gRPC server.
apiVersion: v1
kind: Pod
metadata: {name: grpc-probe}
spec:
  containers:
  - {name: main, image: "example/server:1", livenessProbe: {grpc: {port: 2379, service: liveness}}}
---
# Hooks run after the start and before the stop.
apiVersion: v1
kind: Pod
metadata: {name: lifecycle-hooks}
spec:
  terminationGracePeriodSeconds: 60
  containers:
  - name: main
    image: nginx:1.27
    lifecycle:
      postStart: {exec: {command: [sh, -c, "echo hello > /tmp/message"]}}
      preStop: {sleep: {seconds: 5}}
---
# Command and arguments, which may use variables.
apiVersion: v1
kind: Pod
metadata: {name: command}
spec:
  restartPolicy: OnFailure
  containers:
  - {name: main, image: "busybox:1.36", command: [echo], args: [$(GREETING)], env: [{name: GREETING, value: hello}]}
---
# Variables with what the cluster knows about the pod and its limits.
apiVersion: v1
kind: Pod
metadata: {name: downward-variables, labels: {tier: front}}
spec:
  containers:
  - name: main
    image: nginx:1.27
    resources: {limits: {cpu: 500m, memory: 64Mi}}
    env:
    - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
    - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
    - {name: TIER, valueFrom: {fieldRef: {fieldPath: "metadata.labels['tier']"}}}
    - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
---
# Limits that equal the requests: the quality of service is Guaranteed.
apiVersion: v1
kind: Pod
metadata: {name: guaranteed}
spec:
  containers:
  - name: main
    image: nginx:1.27
    resources: {requests: {cpu: "1", memory: 128Mi}, limits: {cpu: "1", memory: 128Mi}}
---
# Requests below the limits: Burstable; and storage for the container's own files.
apiVersion: v1
kind: Pod
metadata: {name: burstable}
spec:
  containers:
  - name: main
    image: nginx:1.27
    resources: {requests: {cpu: 100m, ephemeral-storage: 1Gi}, limits: {memory: 128Mi, ephemeral-storage: 2Gi}}
---
# Resources of the whole pod.
apiVersion: v1
kind: Pod
metadata: {name: pod-resources}
spec:
  resources: {requests: {cpu: "1", memory: 200Mi}, limits: {cpu: "2", memory: 400Mi}}
  containers: [{name: main, image: "nginx:1.27"}, {name: helper, image: "busybox:1.36", command: [sleep, infinity]}]
---
# The memory may change only with a restart, the CPU at any time.
apiVersion: v1
kind: Pod
metadata: {name: resize-policy}
spec:
  containers:
  - name: main
    image: nginx:1.27
    resizePolicy:
    - {resourceName: cpu, restartPolicy: NotRequired}
    - {resourceName: memory, restartPolicy: RestartContainer}
    resources: {requests: {cpu: 100m, memory: 64Mi}}
---
# What a container says when it ends.
apiVersion: v1
kind: Pod
metadata: {name: termination-message}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: [sh, -c, "echo done > /tmp/last-words"]
    terminationMessagePath: /tmp/last-words
    terminationMessagePolicy: FallbackToLogsOnError
---
# The pod is ended after a minute.
apiVersion: v1
kind: Pod
metadata: {name: deadline}
spec:
  activeDeadlineSeconds: 60
  containers: [{name: main, image: "nginx:1.27"}]
---
# Other programs say when the pod is ready.
apiVersion: v1
kind: Pod
metadata: {name: readiness-gate}
spec:
  readinessGates: [{conditionType: example.com/registered}]
  containers: [{name: main, image: "nginx:1.27"}]
---
# Users and groups of the processes and of their files.
apiVersion: v1
kind: Pod
metadata: {name: security-context}
spec:
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    runAsNonRoot: true
    fsGroup: 2000
    fsGroupChangePolicy: OnRootMismatch
    supplementalGroups: [4000]
    seccompProfile: {type: RuntimeDefault}
  containers: [{name: main, image: "nginx:1.27"}]
---
# A container that may do next to nothing.
apiVersion: v1
kind: Pod
metadata: {name: capabilities}
spec:
  containers:
  - name: main
    image: nginx:1.27
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
---
# Settings of the kernel for one pod.
apiVersion: v1
kind: Pod
metadata: {name: sysctls}
spec:
  securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]}
  containers: [{name: main, image: "nginx:1.27"}]
---
# Lines for /etc/hosts.
apiVersion: v1
kind: Pod
metadata: {name: host-aliases}
spec:
  hostAliases: [{ip: 127.0.0.1, hostnames: [shop.local, front.local]}]
  containers: [{name: main, image: "nginx:1.27"}]
---
# An own resolver.
apiVersion: v1
kind: Pod
metadata: {name: dns-config}
spec:
  dnsPolicy: None
  dnsConfig:
    nameservers: [192.0.2.1]
    searches: [shop.svc.cluster.local]
    options: [{name: ndots, value: "2"}, {name: edns0}]
  containers: [{name: main, image: "nginx:1.27"}]
---
# A name in the domain of a headless service.
apiVersion: v1
kind: Pod
metadata: {name: hostname}
spec:
  hostname: first
  subdomain: members
  setHostnameAsFQDN: true
  containers: [{name: main, image: "nginx:1.27"}]
---
# The network, processes and ports of the node.
apiVersion: v1
kind: Pod
metadata: {name: host-network}
spec:
  hostNetwork: true
  hostPID: true
  dnsPolicy: ClusterFirstWithHostNet
  containers: [{name: main, image: "nginx:1.27", ports: [{containerPort: 8080}]}]
---
# Containers that see each other's processes.
apiVersion: v1
kind: Pod
metadata: {name: shared-processes}
spec:
  shareProcessNamespace: true
  containers: [{name: main, image: "nginx:1.27"}, {name: shell, image: "busybox:1.36", stdin: true, tty: true}]
---
# Users of its own: root in the container is nobody on the node.
apiVersion: v1
kind: Pod
metadata: {name: own-users}
spec:
  hostUsers: false
  containers: [{name: main, image: "nginx:1.27"}]
---
# An image from a private registry.
apiVersion: v1
kind: Pod
metadata: {name: private-image}
spec:
  imagePullSecrets: [{name: registry}]
  containers: [{name: main, image: "registry.example/team/app:1.2", imagePullPolicy: Always}]
---
# A pod for Windows.
apiVersion: v1
kind: Pod
metadata: {name: windows}
spec:
  os: {name: windows}
  nodeSelector: {kubernetes.io/os: windows}
  securityContext: {windowsOptions: {runAsUserName: ContainerUser}}
  containers: [{name: main, image: "example/iis:1"}]
