keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The pod has its volume
  say: There is no pod {{pod}} with a volume pages that starts empty and lasts as long as the pod.
  object: pod/{{ns}}/{{pod}}
  matches: {spec: {volumes: {$any: [{name: pages, emptyDir: {$exists: true}}, {name: pages, ephemeral: {$exists: true}}]}}}
- name: The page is prepared first
  say: >-
    No container prepare with busybox:1.36, the volume and the text has finished before the web server, or another
    container writes the page.
  object: pod/{{ns}}/{{pod}}
  matches:
    spec:
      initContainers:
      - {name: prepare, image: {$regex: '^((index\.)?docker\.io/)?(library/)?busybox:1\.36$'}, volumeMounts: [{name: pages}]}
    status: {initContainerStatuses: [{name: prepare, state: {terminated: {exitCode: 0}}}]}
  # The container names the volume's directory, and spells out the text, or copies or decodes it into the file. Or it
  # gets the text or a script from another volume or object. No other init container writes the file, but one may copy it.
  expr: >-
    [self.spec.initContainers.transformMapEntry(i, c, {c.name:
      (c.?command.orValue([]) + c.?args.orValue([]) + c.?env.orValue([]).map(e, e.?value.orValue(''))).join(' ')})
    ].all(words, self.spec.initContainers.exists(c, c.name == 'prepare' && c.?restartPolicy.orValue('') != 'Always' &&
      (words.prepare.contains('index.html') &&
        words.prepare.findAll(r'> *\S+|\b(cp|mv|tee|wget|sed|dd|install) ').exists(w, !w.matches('^> *(/dev/|&)')) &&
        c.volumeMounts.exists(m, m.name == 'pages' &&
          m.mountPath.split('/').all(part, (words.prepare + c.?workingDir.orValue('')).contains(part))) &&
        (words.prepare.contains('Open') && words.prepare.contains('{{hour}}') ||
          words.prepare.matches('(^|[ /;&|(])(cp|mv|base64) ')) ||
       (has(c.envFrom) || c.?env.orValue([]).exists(e, has(e.valueFrom)) ||
          c.volumeMounts.exists(m, m.name != 'pages' && !m.name.startsWith('kube-api-access') &&
          (c != self.spec.initContainers[0] || self.spec.volumes.exists(v, v.name == m.name && !has(v.emptyDir))))))) &&
      !self.spec.initContainers.exists(c, c.name != 'prepare' &&
        c.?volumeMounts.orValue([]).exists(m, m.name == 'pages' && !m.?readOnly.orValue(false)) &&
        words[c.name].findAll(r'(> *\S*|\b(cp|mv|tee|wget|sed( -\w+)* -i\S*) (<<|[^;&|<\n])*)index\.html(( +\S+)?\.\w+)?')
          .map(w, !w.startsWith('cp ') || w.endsWith('index.html'), w.findAll(r'[\w/.${}-]*index\.html').last().value())
          .exists(target, c.volumeMounts.exists(m, m.name == 'pages' &&
            target.matches('^([.]|[$][^/]+|/?' + m.mountPath.substring(1) + ')?/*index')))))
- name: The web server can only read the volume
  say: >-
    No container web with nginx:1.27 has only the read-only volume at /usr/share/nginx/html, or a container that
    runs beside it can write to the volume.
  object: pod/{{ns}}/{{pod}}
  matches:
    spec:
      containers:
      - name: web
        image: {$regex: '^((index\.)?docker\.io/)?(library/)?nginx:1\.27$'}
        volumeMounts: [{name: pages, mountPath: {$regex: "^/usr/share/nginx/html/?$"}, readOnly: true}]
  expr: >-
    (self.spec.containers + self.spec.?ephemeralContainers.orValue([])).all(c,
      c.?volumeMounts.orValue([]).all(m,
        m.name == 'pages' ? m.?readOnly.orValue(false) :
          c.name != 'web' || !m.mountPath.matches('^/usr/share/nginx/html(/|/index.html)?$'))) &&
    self.spec.?initContainers.orValue([]).all(c, c.?restartPolicy.orValue('') != 'Always' ||
      c.?volumeMounts.orValue([]).all(m, m.name != 'pages' || m.?readOnly.orValue(false)))
- name: The web server starts by itself
  say: The pod is not ready, has a deadline, or the command of web does not start nginx and keep it running.
  object: pod/{{ns}}/{{pod}}
  condition: Ready
  # A container that only waits beside nginx ends when its time is up.
  expr: >-
    !has(self.spec.activeDeadlineSeconds) && self.spec.containers.exists(c, c.name == 'web' &&
      [(c.?command.orValue([]) + c.?args.orValue([])).join(' ')].all(line,
        line.matches(r'^$|nginx($|[^/])|\.sh\b') &&
        !line.matches(r'sleep +[0-9]+[smhd]?[;\s]*$|\btimeout +\S+ +nginx')))
- name: The pod could start again
  say: There is no pod {{pod}}, or it needs a ConfigMap or Secret that is gone.
  compare:
    with:
      pod: {object: pod/{{ns}}/{{pod}}}
      maps: {objects: configmaps, namespace: {{ns}}}
      secrets: {objects: secrets, namespace: {{ns}}}
    expr: >-
      (pod.spec.volumes + pod.spec.volumes.map(v, v.?projected.?sources.orValue([])).flatten() +
        (pod.spec.containers + pod.spec.?initContainers.orValue([])).map(c,
          c.?envFrom.orValue([]) + c.?env.orValue([]).map(e, has(e.valueFrom), e.valueFrom)).flatten())
      .all(source, source.all(kind, ref, !kind.matches('^(configMap|secret)') || ref.?optional.orValue(false) ||
        (kind.startsWith('secret') ? secrets : maps).exists(o,
          o.metadata.name == ref.?secretName.or(ref.?name).value())))
- name: The page is served
  say: The web server does not respond with exactly "Open at {{hour}}" from the file index.html on the volume.
  points: 2
  explain: true
  exec-in:
    namespace: {{ns}}
    pod: {{pod}}
    container: web
    command:
    - sh
    - -c
    - |
      page=/usr/share/nginx/html/index.html
      grep -q 'Open at {{hour}}' $page || exit 1
      # If nginx starts as root, its workers run as user and group 101.
      if [ "$(id -u)" = 0 ] && ! stat -L -c '%A %u %g' $page | grep -qE '^.{7}r|^.r.* 101 |^.{4}r.* 101$'; then
        echo The user nginx may not read the page.
      elif [ "$(id -u)" = 0 ] && ! stat -c '%A %u %g' ${page%/*} | grep -qE '^.{9}[xt]|^...x.* 101 |^.{6}[xs].* 101$'
      then
        echo The user nginx may not enter the directory.
      else
        # The task names no port.
        for port in $(grep -hsoE 'listen +([0-9.*]+:)?[0-9]+' /etc/nginx/nginx.conf /etc/nginx/conf.d/*.conf |
          grep -oE '[0-9]+$' | grep -vx 80); do curl -s "$(hostname -i):$port" | grep 'Open at' && exit 0; done
        curl -sS "$(hostname -i)"
      fi
    stdout: {matches: '(^|>)\s*Open at {{hour}}\s*(<[^>]*>\s*)*$'}    # HTML tags may surround it
