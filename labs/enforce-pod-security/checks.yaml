keepHealthy:
  strict: true
  afterRestart: true
  except: [pod/{{ns}}/reader, pod/{{ns}}/scratch]
checks:
- name: The namespace enforces the standard
  say: The namespace does not refuse a pod that meets only the standard baseline.
  points: 2
  refuses:
    message: 'violates PodSecurity "restricted'
    object:
      apiVersion: v1
      kind: Pod
      metadata: {name: trial, namespace: "{{ns}}"}
      spec: {containers: [{name: main, image: "busybox:1.36"}]}
- name: The standard is a recent version
  say: The namespace does not refuse a pod that violates only a newer rule of the standard.
  refuses:
    message: 'violates PodSecurity "restricted'
    object:
      apiVersion: v1
      kind: Pod
      metadata: {name: trial, namespace: "{{ns}}"}
      spec:
        securityContext: {runAsNonRoot: true, runAsUser: 0, seccompProfile: {type: RuntimeDefault}}
        containers:
        - name: main
          image: busybox:1.36
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
- name: The application complies
  say: A pod of {{app}} violates the standard.
  points: 2
  objects: pods
  namespace: "{{ns}}"
  selector: pod-template-hash
  # A pod that was created before the namespace got its label was never checked.
  # An ephemeral container cannot be removed, so it counts only until it ends.
  expr: &comply >-
    objects.all(o, [o.spec].all(pod,
      ['hostNetwork', 'hostPID', 'hostIPC'].all(field, !pod[?field].orValue(false)) &&
      pod.?volumes.orValue([]).all(volume, volume.all(field, field in ['name', 'configMap', 'csi', 'downwardAPI',
        'emptyDir', 'ephemeral', 'image', 'persistentVolumeClaim', 'projected', 'secret'])) &&
      (pod.containers + pod.?initContainers.orValue([]) + pod.?ephemeralContainers.orValue([]).filter(c,
        !o.status.?ephemeralContainerStatuses.orValue([]).exists(s, s.name == c.name && has(s.state.terminated)))
      ).all(c,
        c.?ports.orValue([]).all(port, !has(port.hostPort)) &&
        !c.securityContext.allowPrivilegeEscalation && 'ALL' in c.securityContext.capabilities.drop &&
        c.securityContext.capabilities.?add.orValue([]).all(added, added == 'NET_BIND_SERVICE') &&
        [[pod.?securityContext.orValue({}), c.securityContext]].all(both,
          both.exists(s, has(s.runAsNonRoot)) && both.exists(s, has(s.seccompProfile)) &&
          both.all(s, s.?runAsNonRoot.orValue(true) && s.?runAsUser.orValue(1) != 0 &&
            s.?seLinuxOptions.orValue({}).all(key, value,
              key == 'level' || (key == 'type' && value.matches('^container(_init|_kvm|_engine)?_t$'))) &&
            s.?seccompProfile.?type.orValue('') != 'Unconfined' &&
            s.?appArmorProfile.?type.orValue('') != 'Unconfined')))))
- name: The application runs
  say: "{{app}} has not rolled out 2 ready pods with the new settings."
  object: "deployment/{{ns}}/{{app}}"
  rolledOut: true
  matches: {status: {readyReplicas: 2}}
  expr: self.spec.template.spec.containers.all(c, !c.securityContext.allowPrivilegeEscalation)
- name: The violating pods are gone
  say: A standalone pod that violates the standard is still there.
  points: 2
  objects: pods
  namespace: "{{ns}}"
  selector: "!pod-template-hash"
  expr: *comply
- name: Compliant pods stay
  say: A standalone pod that complies was deleted.
  history: {kept: "pod/{{ns}}/notes"}
  brokenBy: kubectl -n {{ns}} delete pod notes
- name: The application keeps its containers
  say: The Deployment {{app}} was deleted, has lost a container, or has another image or command.
  object: "deployment/{{ns}}/{{app}}"
  matches:
    spec:
      template:
        spec:
          initContainers:
          - {image: {$regex: '^(docker\.io/)?(library/)?busybox:1\.36$'}, command: [echo, prepared], args: null}
          containers:
          - {image: {$regex: '^(docker\.io/)?nginxinc/nginx-unprivileged:1\.27$'}, command: null, args: null}
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} web=busybox:1.36
- name: Nothing was left in other namespaces
  say: Another namespace has a new pod, Deployment, CronJob, ResourceQuota, LimitRange or NetworkPolicy.
  compare:
    with:
      pods: {objects: pods, namespace: "*"}
      deployments: {objects: deployments, namespace: "*"}
      cronJobs: {objects: cronjobs, namespace: "*"}
      quotas: {objects: resourcequotas, namespace: "*"}
      limits: {objects: limitranges, namespace: "*"}
      policies: {objects: networkpolicies, namespace: "*"}
      oldPods: {objects: pods, namespace: "*", atStart: true}
      oldDeployments: {objects: deployments, namespace: "*", atStart: true}
    expr: >-
      (pods + deployments + cronJobs + quotas + limits + policies).map(o, o.metadata).all(o,
        o['namespace'] == '{{ns}}' || has(o.deletionTimestamp) ||
        (oldPods + oldDeployments).exists(old, old.metadata.uid == o.uid))
  brokenBy: kubectl -n default run reader --image=busybox:1.36 -- sleep infinity
- name: The other namespaces are unchanged
  say: Another namespace was changed or deleted.
  untouched: {objects: namespaces, except: ["{{ns}}"], annotations: false}
  brokenBy: kubectl label namespaces --all pod-security.kubernetes.io/enforce=restricted
