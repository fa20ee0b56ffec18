apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: security-closed-folder
  description: A file is out of reach if a folder above it may not be searched, whatever its own mode is.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers:
          - {name: root, image: "debian:12", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}
          - {name: user, image: "debian:12", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}], securityContext: {runAsUser: 1000}}
          - {name: own, image: "shop/web:v1", volumeMounts: [{name: data, mountPath: /data}], securityContext: {runAsUser: 1000}}
          volumes: [{name: data, emptyDir: {}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, container: root, command: [sh, -c, "cd /data; mkdir -p a/b; echo text > a/b/f; cp /bin/true a/b; ln -s a/b/f link; chmod 777 a/b a/b/f; chmod 600 a; cat a/b/f"], stdout: {equals: text}}
  - exec-in: {pod: app, container: user, command: [cat, /data/a/b/f], exitCode: 1, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: own, command: [cat, /data/a/b/f], exitCode: 1, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [cat, /data/link], exitCode: 1, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [ls, /data/a/b], exitCode: 2, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [touch, /data/a/b/new], exitCode: 1, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [rm, -f, /data/a/b/f], exitCode: 1, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [bash, -c, "cd /data/a"], exitCode: 1, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [sh, -c, "/data/a/b/true"], exitCode: 126, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [sh, -c, "test -e /data/a/b/f || echo /data/a/*"], stdout: {equals: "/data/a/*"}}
  - exec-in: {pod: app, container: user, command: [find, /data], exitCode: 1, stderr: {contains: "find: /data/a: Permission denied"}}
  - exec-in: {pod: app, container: user, command: [du, /data], exitCode: 1, stderr: {contains: "du: /data/a: Permission denied"}}
  - exec-in: {pod: app, container: user, command: [grep, -r, text, /data], exitCode: 2, stderr: {contains: "grep: /data/a: Permission denied"}}
  - exec-in: {pod: app, container: user, command: [tar, -cf, /dev/null, /data], exitCode: 2, stderr: {contains: "tar: /data/a: Permission denied"}}
  - exec-in: {pod: app, container: root, command: [chmod, "711", /data/a]}
  - exec-in: {pod: app, container: user, command: [cat, /data/a/b/f], stdout: {equals: text}}
  - exec-in: {pod: app, container: user, command: [ls, /data/a], exitCode: 2, stderr: {contains: Permission denied}}
  - exec-in: {pod: app, container: user, command: [sh, -c, "mkdir -p /tmp/d/e && chmod 0 /tmp/d/e && rm -r /tmp/d 2>&1 && test ! -e /tmp/d && echo gone"], stdout: {equals: gone}}
  - exec-in: {pod: app, container: user, command: [sh, -c, "mkdir -p /tmp/d/e/f && chmod 0 /tmp/d/e && rm -r /tmp/d"], exitCode: 1, stderr: {contains: Permission denied}}
