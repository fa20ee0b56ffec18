keepHealthy: true
checks:
- name: The base images have fixed versions
  say: The two stages of the Dockerfile do not both begin with an approved image.
  answer:
    file: Dockerfile
    matches: "(^|\n)(FROM|from) +(--[^ ]+ +)?(docker\\.io/)?(library/)?golang:1\\.24[ @\n](.*\n)?\
      (FROM|from) +(--[^ ]+ +)?(docker\\.io/)?(library/)?alpine:3\\.21[ @\n]"
    lacks: "\n[^#\n]*:latest|(^|\n)(FROM|from) .*\n(FROM|from) .*\n(FROM|from) "
- name: The image holds no password
  say: The Dockerfile has a password, or passes one into the build or the image.
  answer:
    file: Dockerfile
    lacks: "{{password}}|(^|\n)((ARG|arg) |[^#\n]*--mount=)[^ \n]*(PASS|[Pp]ass|PWD|type=secret)|\
      \n(ARG|arg) [^\n]*PASSWORD|\n((ENV|env) +DB_PASSWORD +|[^#\n]*PASSWORD[A-Z_]*=)[\"']?[^\"' \n]"
- name: The image runs as the right user
  say: The user of the finished image is not {{uid}}, or a step that needs root runs without it.
  answer:
    file: Dockerfile
    # A name needs the line that creates the user. No line after it begins with USER or FROM.
    matches: "(\n(USER|user) +\"?{{uid}}|\
      \n[^#\n]*adduser [^&;\n]*{{uid}}[^&;\n]* \"?([a-z_][-a-z0-9_]*)[\" ;&\n](.*\n)?(USER|user) +\"?\\3|\
      \n[^#\n]*adduser ([^&;\n]* )?([a-z_][-a-z0-9_]*) [^&;\n]*{{uid}}.*\n(USER|user) +\"?\\7|\
      \n[^#\n]*adduser [^\n]*{{uid}}.*\n(USER|user) +\"?app)\
      (:[a-z0-9]+)?\"?(\n([^UuFf\n]|[Uu][^Ss]|[Ff][^Rr])[^\n]*)*$"
    # A command for root follows the switch to another user, without a USER line in between.
    lacks: "\n(USER|user) +\"?[1-9a-qs-z][^\n]*(\n([^UuFf\n]|[Uu][^Ss]|[Ff][^Rr])[^\n]*)*\
      \n[^#\n]*(apk +[^\n]*add|adduser|addgroup|chown|update-ca-certificates)( |\n|$)"
- name: The manifest holds no password
  say: deployment.yaml has the password, or a Secret.
  answer: {file: deployment.yaml, lacks: "{{password}}|(^|\n)[^#\n]*kind\"?: *[\"']?Secret"}
# The next four checks apply to both the Deployment in the file and the one in the cluster.
- name: The pod gets the password from the Secret
  say: In deployment.yaml or in the cluster, {{app}} does not get DB_PASSWORD from the Secret db.
  compare:
    with: &both
      manifest: {file: deployment.yaml}
      live: {object: deployment/default/{{app}}}
      volumes: {objects: persistentvolumes}
    expr: >-
      [live, manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment')[0]]
      .map(d, d.spec.template.spec).all(pod,
        pod.containers.exists(c, c.image.contains('/{{app}}:') &&
          [c.env.filter(e, e.name == 'DB_PASSWORD').last().value()].all(e,
            e.valueFrom.secretKeyRef.name == 'db' && e.valueFrom.secretKeyRef.key == 'password' ||
            e.value == '$(password)' && c.envFrom.exists(source, source.secretRef.name == 'db'))))
- name: The pod runs as the right user
  say: In deployment.yaml or in the cluster, {{app}} does not run as the user {{uid}}.
  compare:
    with: *both
    expr: >-
      [live, manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment')[0]]
      .map(d, d.spec.template.spec).all(pod,
        pod.containers.all(c, c.?securityContext.?runAsUser.or(pod.?securityContext.?runAsUser).orValue(0) == {{uid}}))
- name: The pod shares nothing with its node
  say: In deployment.yaml or in the cluster, {{app}} is privileged, or shares namespaces or files with its node.
  compare:
    with: *both
    expr: >-
      [live, manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment')[0]]
      .map(d, d.spec.template.spec).all(pod,
        ['hostPID', 'hostIPC', 'hostNetwork'].all(key, pod[?key].orValue(false) != true) &&
        (pod.containers + pod.?initContainers.orValue([])).all(c,
          c.?securityContext.?privileged.orValue(false) != true) &&
        !pod.?volumes.orValue([]).exists(v, has(v.hostPath) || has(v.persistentVolumeClaim) &&
          volumes.exists(pv, (has(pv.spec.hostPath) || has(pv.spec.local)) &&
            pv.spec.?claimRef.?name.orValue('') == v.persistentVolumeClaim.claimName)))
- name: The pod keeps its other settings
  say: In deployment.yaml or in the cluster, {{app}} has lost a setting that breaks no rule.
  compare:
    with: *both
    expr: >-
      [live, manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment')[0]]
      .map(d, d.spec.template.spec).all(pod,
        pod.containers.exists(c, c.image == 'registry.example.com/{{app}}:3.2.0' &&
          c.env.exists(e, e.name == 'DB_USER' && e.value == '{{app}}') && c.securityContext.readOnlyRootFilesystem &&
          c.volumeMounts.exists(m, m.mountPath in ['/tmp', '/tmp/'] && !m.?readOnly.orValue(false) &&
            pod.volumes.exists(v, v.name == m.name &&
              !v.exists(source, source in ['configMap', 'secret', 'projected', 'downwardAPI', 'image'])))))
- name: The Deployment runs
  say: The Deployment {{app}} is not rolled out, or has no ready pod.
  object: deployment/default/{{app}}
  rolledOut: true
  matches: {status: {readyReplicas: {$gte: 1}}}
- name: The image is built as before
  say: The Dockerfile no longer builds the program in a first stage, or no longer copies it from there.
  answer:
    file: Dockerfile
    matches: "golang:1\\.24.*\n(COPY|copy|ADD|add) .*\n[^#\n]*go build.*\n(FROM|from) .*\n[^#\n]*--from=[^\n]*({{app}}|/out)"
  brokenBy: echo FROM alpine:3.21 > Dockerfile
- name: The Dockerfile can be parsed
  say: A line of the Dockerfile is not an instruction, or a backslash is missing or left over.
  answer:
    file: Dockerfile
    # Comments and instructions, which may have continuation lines or a here-document.
    matches: "^((#[^\n]*|(FROM|from|RUN|run|COPY|copy|ADD|add|ENV|env|ARG|arg|USER|user|WORKDIR|workdir|EXPOSE|expose|\
      ENTRYPOINT|entrypoint|CMD|cmd|LABEL|label|VOLUME|HEALTHCHECK|SHELL|STOPSIGNAL|MAINTAINER)[ \t]\
      ([^\n]*[\\\\]\n(#[^\n]*\n|\n)*)*[^\n]*(<<.*\n(EO[A-Z]|END))?)?(\n|$))*$"
    lacks: "(^|\n)[^#\n]*[\\\\]\n+(FROM|RUN|COPY|ENV|USER|EXPOSE|ENTRYPOINT) "
  brokenBy: echo '&& true' >> Dockerfile
- name: The commands of the last stage can succeed
  say: The last stage of the Dockerfile creates its user twice, or installs a package in a way that Alpine does not know.
  answer:
    file: Dockerfile
    lacks: "(FROM|from) [^\n]*alpine:(.*\n[^#\n]*adduser [^\n]*{{uid}}.*\n[^#\n]*adduser [^|\n]*{{uid}}[^|\n]*(\n|$)|\
      .*\n[^#\n]*(apt|apt-get|apk|yum|dnf) ([^&;\n]* )?install )"
  brokenBy: echo 'RUN apt-get install ca-certificates' >> Dockerfile
- name: The first stage can be found
  say: The last stage of the Dockerfile copies from a stage that does not exist.
  answer:
    file: Dockerfile
    # By its number, or by the name that follows AS.
    matches: "\n[^#\n]*--from=0 |golang:1\\.24[^\n]* (AS|as) +([^ \n]+) *\n(.*\n)?[^#\n]*--from=\\2 "
  brokenBy: sed -i.orig 's/ AS build//' Dockerfile
- name: The image starts the program
  say: The last stage of the Dockerfile no longer starts the program.
  answer:
    file: Dockerfile
    matches: "(^|\n)(FROM|from) .*\n(FROM|from) .*\n(ENTRYPOINT|entrypoint|CMD|cmd) .*{{app}}"
  brokenBy: echo FROM alpine:3.21 > Dockerfile
- name: The image keeps its CA certificates
  say: The last stage of the Dockerfile no longer installs the CA certificates.
  answer: {file: Dockerfile, matches: "(^|\n)(FROM|from) .*\n(FROM|from) .*\n[^#\n]*(ca-certificates|/etc/ssl/certs)"}
  brokenBy: echo FROM alpine:3.21 > Dockerfile
- name: The image keeps its address
  say: The last stage of the Dockerfile no longer sets LISTEN.
  answer:
    file: Dockerfile
    matches: "(^|\n)(FROM|from) .*\n(FROM|from) .*\n[^#\n]*LISTEN[= ]+[\"']?((0\\.0\\.0\\.0)?:8080|:?[$])"
  brokenBy: sed -i.orig /LISTEN/d Dockerfile
- name: The Secret is unchanged
  say: The Secret db was changed or deleted.
  untouched: {object: secret/default/db}
  brokenBy: kubectl delete secret db
