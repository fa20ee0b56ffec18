keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: The base images have fixed versions
  say: A stage of the Dockerfile does not begin with an approved image.
  compare:
    with: &dockerfile
      stages: {dockerfile: Dockerfile}
    expr: stages.all(stage, stage.image.matches('(^|/)(golang:1.24|alpine:3.21)(@|$)'))
- name: The Dockerfile holds no password
  say: The Dockerfile has the password.
  answer: {file: Dockerfile, lacks: "{{password}}"}
  also:
  - say: The Dockerfile passes a password into the build.
    compare:
      with: *dockerfile
      expr: >-
        stages.all(stage, stage.steps.all(step, step.instruction != 'arg' || !step.text.lowerAscii().contains('pass')))
  - say: The Dockerfile passes a password into the build.
    answer: {file: Dockerfile, lacks: "(^|\n)ARG [A-Z_]*PASS"}    # before the first stage
- name: The image runs as the right user
  say: The user of the finished image is not {{uid}}.
  compare:
    with: *dockerfile
    expr: stages[size(stages) - 1].user.matches('^({{uid}}|app)(:|$)')
- name: The pod gets the password from the Secret
  say: deployment.yaml has the password.
  answer: {file: deployment.yaml, lacks: "{{password}}"}
  also:
  - say: No running pod of {{app}} gets DB_PASSWORD from the Secret db.
    objects: pods
    selector: app={{app}}
    condition: Ready
    matches: {spec: {containers: [{env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]}]}}
    count: {$gte: 1}
- name: The pod runs as the right user
  say: deployment.yaml does not run the program as the user {{uid}}.
  compare:
    with: &manifest
      file: {file: deployment.yaml}
    # A container's user overrides that of its pod.
    expr: >-
      file.filter(one, one.kind == 'Deployment').map(one, one.spec.template.spec).exists(pod, pod.containers.all(c,
        c.?securityContext.?runAsUser.orValue(pod.?securityContext.?runAsUser.orValue(0)) == {{uid}}))
  also:
  - say: No pod of {{app}} runs as the user {{uid}}.
    exec-in: {selector: app={{app}}, command: [id, -u], stdout: {equals: "{{uid}}"}}
- name: The pod shares nothing with its node
  say: In deployment.yaml, the pod shares a namespace with its node.
  compare:
    with: *manifest
    expr: >-
      file.filter(one, one.kind == 'Deployment').map(one, one.spec.template.spec).exists(pod,
        ['hostPID', 'hostIPC', 'hostNetwork'].all(key, pod[?key].orValue(false) == false))
  also:
  - say: In deployment.yaml, the pod shares files with its node.
    compare:
      with: *manifest
      expr: >-
        file.filter(one, one.kind == 'Deployment').map(one, one.spec.template.spec).exists(pod,
          pod.?volumes.orValue([]).all(volume, !has(volume.hostPath)))
  - say: The cluster has not rolled out the corrected Deployment.
    object: deployment/default/{{app}}
    rolledOut: true
    expr: >-
      !self.spec.template.spec.?hostPID.orValue(false) &&
      !self.spec.template.spec.?volumes.orValue([]).exists(volume, has(volume.hostPath))
- name: The program keeps what it needs
  say: The Dockerfile no longer installs the CA certificates.
  cost: 3
  answer: {file: Dockerfile, matches: "\n[^#\n]*(ca-certificates|/etc/ssl)"}
  also:
  - say: The build would fail, because apk does not run as root.
    compare:
      with: *dockerfile
      expr: stages.all(stage, stage.steps.all(step, !step.text.contains('apk ') || step.user.matches('^(root|0)')))
  - say: In deployment.yaml, the pod has no volume for /tmp.
    compare:
      with: *manifest
      expr: >-
        file.filter(one, one.kind == 'Deployment').map(one, one.spec.template.spec).exists(pod,
          pod.containers.exists(c, c.volumeMounts.exists(mount, mount.mountPath in ['/tmp', '/tmp/'])))
  brokenBy: sed -i.orig /ca-certificates/d Dockerfile
