keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The Job completes with both containers
  say: >-
    The Job {{job}} has not completed exactly once, with its volume and only its two containers, their images,
    commands and mounts.
  points: 7
  object: job/{{ns}}/{{job}}
  condition: Complete
  matches:
    spec:
      template:
        spec:
          containers:
          - name: main
            image: &image {$regex: '^((index\.)?docker\.io/)?(library/)?busybox:1\.36$'}
            volumeMounts: &mounts
            - {name: logs, mountPath: {$in: [/logs, /logs/]}, subPath: null, subPathExpr: null, readOnly: null}
          initContainers: [{name: shipper, restartPolicy: Always, image: *image, volumeMounts: *mounts}]
          volumes: [{name: logs, emptyDir: {$exists: true}}]
    status: {succeeded: 1}
  expr: >-
    (self.spec.template.spec.containers + self.spec.template.spec.initContainers).all(c, size(c.volumeMounts) == 1) &&
    sets.equivalent(
      (self.spec.template.spec.containers + self.spec.template.spec.initContainers)
        .map(c, [c.name] + (c.?command.orValue([]) + c.?args.orValue([])).map(w, w.trim().replace('/bin/sh', 'sh'))),
      [['main', 'sh', '-c', 'echo wrote {{rows}} rows >> /logs/out; sleep 1'],
        ['shipper', 'sh', '-c', 'touch /logs/out; tail -f /logs/out']])
- name: The shipper ran throughout, and no earlier pod keeps running
  say: The Job {{job}} has not succeeded, its shipper restarted, or a pod of the old Job or of an attempt still runs.
  compare:
    with: {job: {object: job/{{ns}}/{{job}}}, pods: {objects: pods, namespace: "*"}}
    expr: >-
      pods.all(pod, !pod.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == job.metadata.uid) ||
        pod.status.?initContainerStatuses.orValue([]).all(c, c.restartCount == 0)) &&
      job.status.succeeded >= 1 && !pods.exists(pod, pod.status.phase in ['Pending', 'Running'] &&
        !has(pod.metadata.deletionTimestamp) &&
        (pod.spec.containers + pod.spec.?initContainers.orValue([])).exists(c, c.name == 'shipper' ||
          pod.metadata.?labels[?'job-name'].hasValue() ||
          (c.?command.orValue([]) + c.?args.orValue([])).exists(word, word.contains('/logs/out'))))
- name: You know the cause
  say: Your answer about why the Job kept running is wrong or missing.
  points: 2
  question:
    ask: Why did the Job keep running?
    right: One container had finished, but the other had not.
    wrong:
    - Its pod failed, and was replaced again and again.
    - Both containers waited for the volume.
    - It needed more than one successful pod.
- name: The container main can do its work
  say: In the latest pod of {{job}}, main has logged that it cannot write its output.
  onNode:
    node: node-1
    # Unlike `logs`, this passes if the finished pod was deleted.
    run: |
      pod=$(crictl pods -q --namespace {{ns}} --label job-name={{job}} | head -n 1)
      ! crictl logs "$(crictl ps -a -q --pod "${pod:-none}" --name '^main$' | head -n 1)" 2>&1 | grep /logs/out
  brokenBy: "sed 's,mountPath: /logs,mountPath: /other,' job.yaml | kubectl replace --force -f -"
- name: The Job gets no privileges
  say: A Job is privileged or unconfined, adds capabilities, or uses a namespace of the node.
  objects: jobs
  namespace: {{ns}}
  expr: >-
    objects.map(job, job.spec.template.spec).all(pod,
      ['hostPID', 'hostIPC', 'hostNetwork'].all(key, !pod[?key].orValue(false)) &&
      ([pod] + pod.containers + pod.?initContainers.orValue([])).all(c,
        ['seccompProfile', 'appArmorProfile'].all(key, c.?securityContext[?key].?type.orValue('') != 'Unconfined') &&
        !c.?securityContext.?privileged.orValue(false) &&
        c.?securityContext.?capabilities.?add.orValue([]) == []))
  brokenBy: |
    kubectl patch --local -f job.yaml -o yaml -p 'spec: {template: {spec: {hostPID: true}}}' |
      kubectl replace --force -f -
- name: The Job gets no permissions
  say: A binding gives permissions to a ServiceAccount of the namespace {{ns}}.
  compare:
    with: {wide: {objects: clusterrolebindings}, local: {objects: rolebindings, namespace: "*"}}
    expr: >-
      !(wide + local).exists(b, b.?subjects.orValue([]).exists(s, s.kind == 'ServiceAccount' ?
        s.?namespace.or(b.metadata.?namespace).orValue('') == '{{ns}}' :
        s.name.matches('^system:serviceaccounts?:{{ns}}(:|$)')))
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:default
