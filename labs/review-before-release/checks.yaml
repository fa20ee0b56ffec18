keepHealthy: true
checks:
- name: The base images have fixed versions
  say: The two stages of the Dockerfile do not both begin with an approved image.
  answer:
    file: Dockerfile
    matches: "(^|\n)(FROM|from) +(--[^ ]+ +)?([a-z.]+/)?(library/)?golang:1\\.24[ @\n](.*\n)?\
      (FROM|from) +(--[^ ]+ +)?([a-z.]+/)?(library/)?alpine:3\\.21[ @\n]"
    lacks: "\n[^#\n]*:latest|(^|\n)(FROM|from) .*\n(FROM|from) .*\n(FROM|from) "
- name: The image holds no password
  say: The Dockerfile has a password, or passes one into the image.
  answer:
    file: Dockerfile
    lacks: "{{password}}|\n(ARG|arg) [^\n]*PASSWORD|\n(ENV|env) [^\n]*PASSWORD[A-Z_]*[= ]+[\"']?[^\"' \n]"
- name: The image runs as the right user
  say: The user of the finished image is not {{uid}}, or a step that needs root runs as that user.
  answer:
    file: Dockerfile
    # A name needs the line that creates the user. No line after it begins with USER or FROM.
    matches: "(\n(USER|user) +{{uid}}|\n[^#\n]*adduser [^\n]*{{uid}}.*\n(USER|user) +app)\
      (:[a-z0-9]+)?(\n([^UuFf\n]|[Uu][^Ss]|[Ff][^Rr])[^\n]*)*$"
    # apk and adduser follow the switch to that user, without another USER line in between.
    lacks: "\n(USER|user) +({{uid}}|app)[^\n]*(\n([^UuFf\n]|[Uu][^Ss]|[Ff][^Rr])[^\n]*)*\
      \n[^#\n]*(apk +[^\n]*add|adduser) "
- name: The manifest holds no password
  say: deployment.yaml has the password, or does not refer to a Secret.
  answer: {file: deployment.yaml, matches: "\n[^#\n]*secretKeyRef", lacks: "{{password}}|(^|\n)kind: *Secret"}
- name: The manifest follows the other rules
  say: deployment.yaml does not set the user {{uid}}, or gives the pod access to its node.
  answer:
    file: deployment.yaml
    matches: "\n[^#\n]*runAsUser\"?: *{{uid}}"
    lacks: "\n[^#\n]*(runAsUser\"?: *0|(host(PID|IPC|Network)|privileged)\"?: *[Tt]rue|hostPath\"?:)"
- name: The pod gets the password from the Secret
  say: No ready pod of {{app}} gets DB_PASSWORD from the Secret db.
  objects: pods
  selector: app={{app}}
  condition: Ready
  matches: {spec: {containers: [{env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]}]}}
  count: {$gte: 1}
- name: The pod runs as the right user
  say: No ready pod of {{app}} runs as the user {{uid}}.
  objects: pods
  selector: app={{app}}
  condition: Ready
  expr: >-
    self.spec.containers.all(c,
      c.?securityContext.?runAsUser.orValue(self.spec.?securityContext.?runAsUser.orValue(0)) == {{uid}})
  count: {$gte: 1}
- name: The pod shares nothing with its node
  say: No ready pod of {{app}} is both unprivileged and isolated from its node.
  objects: pods
  selector: app={{app}}
  condition: Ready
  expr: >-
    !self.spec.?hostPID.orValue(false) && !self.spec.?hostIPC.orValue(false) &&
    !self.spec.?hostNetwork.orValue(false) && !self.spec.?volumes.orValue([]).exists(v, has(v.hostPath)) &&
    !(self.spec.containers + self.spec.?initContainers.orValue([])).exists(c,
      c.?securityContext.?privileged.orValue(false))
  count: {$gte: 1}
- name: The Deployment runs with its other settings
  say: The Deployment {{app}} is not rolled out, or has lost a setting that breaks no rule.
  object: deployment/default/{{app}}
  rolledOut: true
  matches:
    spec:
      template:
        spec:
          containers:
          - image: registry.example.com/{{app}}:3.2.0
            env: [{name: DB_USER, value: {{app}}}]
            securityContext: {readOnlyRootFilesystem: true}
            volumeMounts: [{mountPath: /tmp, readOnly: {$ne: true}}]
- name: The image is built as before
  say: The Dockerfile no longer builds the program in a first stage, or no longer starts it.
  answer: {file: Dockerfile, matches: 'golang:1\.24.*go build.*--from=.*(ENTRYPOINT|CMD).*{{app}}'}
  brokenBy: echo FROM alpine:3.21 > Dockerfile
- name: The image keeps its CA certificates
  say: The Dockerfile no longer installs the CA certificates.
  answer: {file: Dockerfile, matches: "\n[^#\n]*ca-certificates"}
  brokenBy: echo FROM alpine:3.21 > Dockerfile
- name: The Secret is unchanged
  say: The Secret db was changed or deleted.
  untouched: {object: secret/default/db}
  brokenBy: kubectl delete secret db
