keepHealthy: {afterRestart: true}
checks:
- name: The Job completes with both containers
  say: The Job {{job}} has not completed with its volume and only its two containers, their images, commands and mounts.
  points: 4
  object: job/{{ns}}/{{job}}
  condition: Complete
  matches:
    spec:
      template:
        spec:
          containers:
          - name: main
            image: &image {$regex: '^((index\.)?docker\.io/)?(library/)?busybox:1\.36$'}
            volumeMounts: &mounts [{name: logs, mountPath: /logs, subPath: null, subPathExpr: null, readOnly: null}]
          initContainers: [{name: shipper, restartPolicy: Always, image: *image, volumeMounts: *mounts}]
          volumes: [{name: logs, emptyDir: {$exists: true}}]
    status: {succeeded: {$gte: 1}}
  expr: >-
    sets.equivalent(
      (self.spec.template.spec.containers + self.spec.template.spec.initContainers)
        .map(c, [c.name] + (c.?command.orValue([]) + c.?args.orValue([])).map(w, w.trim().replace('/bin/sh', 'sh'))),
      [['main', 'sh', '-c', 'echo wrote {{rows}} rows >> /logs/out; sleep 1'],
        ['shipper', 'sh', '-c', 'touch /logs/out; tail -f /logs/out']])
- name: You know the cause
  say: Your answer about why the Job kept running is wrong or missing.
  question:
    ask: Why did the Job keep running?
    right: One container had finished, but the other had not.
    wrong:
    - Its pod failed, and was replaced again and again.
    - Both containers waited for the volume.
    - It needed more than one successful pod.
