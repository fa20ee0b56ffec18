keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The base images have fixed versions
  say: The Dockerfile cannot be parsed, or does not have two stages that begin with the approved images.
  compare:
    with: &dockerfile
      stages: {dockerfile: Dockerfile}
    expr: >-
      size(stages) == 2 && ['golang:1.24', 'alpine:3.21'].all(i, image,
        stages[i].image.matches('^((index.)?docker.io/)?(library/)?' + image + '(@|$)'))
- name: The Dockerfile holds no password
  say: The Dockerfile has the password, or passes one into the build.
  # Here and for the manifest, the three words are how the passwords in lab.yaml begin in base64.
  answer:
    file: Dockerfile
    lacks: "{{password}}|dHVsaXAtNDcx|bWFwbGUtMDgx|Y2VkYXItMjM0|(^|\n)[^#\n]*type=secret"
- name: The image gets no password
  say: The Dockerfile cannot be parsed, sets a password, or takes one from a file.
  compare:
    with: *dockerfile
    expr: >-
      stages.all(stage, stage.steps.all(s,
        !s.text.matches(r'(PASS|PWD)\w*=["\x27]?[^"\x27\s]|^DB_PASSWORD +["\x27]?[^"\x27\s]') &&
        !(s.instruction == 'arg' && s.text.matches(r'(?i)pass|pwd|_pw\b|secret')) &&
        !(s.instruction in ['copy', 'add'] && s.text.matches(r'(?i)[.]env|passw(ord)?\b|secret'))))
- name: The image runs as the right user
  say: The Dockerfile cannot be parsed, or the user of the finished image is not {{uid}}, or does not exist.
  compare:
    with: *dockerfile
    # The user and the group are numbers, or names that the last stage has.
    expr: >-
      [stages[1].steps.map(s, s.commands).flatten()].all(commands, stages[1].user.split(':').all(part, name, part == 0
        ? name == '{{uid}}' || commands.exists(c, c[0] in ['adduser', 'useradd'] &&
            c.join(' ').matches(r' (-[A-Za-z]*u|--uid)[ =]?{{uid}}\b') &&
            c.exists(i, word, i > 0 && word == name && !(c[i - 1] in ['-G', '-g', '--ingroup', '--gecos'])))
        : name.matches('^([0-9]+|root|users|nobody|nogroup)$') ||
            commands.exists(c, c[0].matches('add(user|group)|(user|group)add') && name in c)))
- name: The manifest holds no password
  say: deployment.yaml has the password, or a Secret.
  answer:
    file: deployment.yaml
    lacks: "{{password}}|dHVsaXAtNDcx|bWFwbGUtMDgx|Y2VkYXItMjM0|(^|\n)[^#\n]*kind\"?: *[\"']?Secret"
# The next four checks apply to both the Deployments in the file and the one in the cluster.
- name: The pod gets the password from the Secret
  say: In deployment.yaml or in the cluster, {{app}} has a literal password, or does not get DB_PASSWORD from the Secret db.
  compare:
    with: &both
      manifest: {file: deployment.yaml}
      live: {object: deployment/default/{{app}}}
      volumes: {objects: persistentvolumes}
      maps: {objects: configmaps, namespace: default}
    expr: >-
      ([live] + manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment'))
      .map(d, d.spec.template.spec).all(pod, !'%s'.format([pod]).contains('{{password}}') &&
        (pod.containers + pod.?initContainers.orValue([])).all(c, c.?env.orValue([]).all(e,
          !e.name.matches('(?i)pass|pwd') || e.?value.orValue('').matches('^($|[$/])'))) &&
        pod.containers.exists(c, c.image.contains('/{{app}}:') &&
          [c.env.filter(e, e.name == 'DB_PASSWORD').last().value()].all(e,
            e.valueFrom.secretKeyRef.name == 'db' && e.valueFrom.secretKeyRef.key == 'password' ||
            e.value == '$(password)' && c.envFrom.exists(source, source.secretRef.name == 'db'))))
- name: The pod runs as the right user
  say: In deployment.yaml or in the cluster, {{app}} does not run as the user {{uid}}.
  compare:
    with: *both
    expr: >-
      ([live] + manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment'))
      .map(d, d.spec.template.spec).all(pod,
        pod.containers.all(c, c.?securityContext.?runAsUser.or(pod.?securityContext.?runAsUser).orValue(0) == {{uid}}))
- name: The pod shares nothing with its node
  say: In deployment.yaml or in the cluster, {{app}} has privileges, or shares namespaces or files with its node.
  compare:
    with: *both
    expr: >-
      ([live] + manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment'))
      .map(d, d.spec.template).all(template, [template.spec].all(pod,
        !'%s'.format([template.metadata]).matches('apparmor[.]security[^ ]* ?"?unconfined') &&
        ['hostPID', 'hostIPC', 'hostNetwork'].all(key, pod[?key].orValue(false) != true) &&
        (pod.containers + pod.?initContainers.orValue([])).all(c,
          c.?securityContext.?privileged.orValue(false) != true &&
          c.?securityContext.?capabilities.?add.orValue([]).all(name, name.matches('^(CAP_)?(AUDIT_WRITE|CHOWN|' +
            'DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|NET_RAW|SET[FP]CAP|SET[GU]ID|SYS_CHROOT)$'))) &&
        !'%s'.format([pod]).contains('Unconfined') &&
        !pod.?volumes.orValue([]).exists(v, has(v.hostPath) || has(v.persistentVolumeClaim) &&
          volumes.exists(pv, (has(pv.spec.hostPath) || has(pv.spec.local)) &&
            pv.spec.?claimRef.?name.orValue('') == v.persistentVolumeClaim.claimName))))
- name: The pod keeps its other settings
  say: In deployment.yaml or in the cluster, {{app}} has lost a setting that breaks no rule.
  compare:
    with: *both
    expr: >-
      ([live] + manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind == 'Deployment'))
      .map(d, d.spec.template.spec).all(pod,
        pod.containers.exists(c, c.image == 'registry.example.com/{{app}}:3.2.0' &&
          (!has(c.command) || c.command.join(' ').contains('{{app}}')) &&
          c.env.exists(e, e.name == 'DB_USER' && (e.value == '{{app}}' || [e.valueFrom.configMapKeyRef].all(ref,
            maps.exists(m, m.metadata.name == ref.name && m.data[ref.key] == '{{app}}')))) &&
          c.securityContext.readOnlyRootFilesystem &&
          c.volumeMounts.exists(m, m.mountPath in ['/tmp', '/tmp/'] && !m.?readOnly.orValue(false) &&
            pod.volumes.exists(v, v.name == m.name &&
              !v.exists(source, source in ['configMap', 'secret', 'projected', 'downwardAPI', 'image'])))))
- name: The manifest describes what runs
  say: deployment.yaml does not describe the Deployment {{app}} of the cluster, or also has another workload.
  compare:
    with: *both
    # The cluster also has each field that the file sets in the pod, its containers, volumes and security contexts.
    expr: >-
      [manifest.map(d, d.?items.orValue([d])).flatten().filter(d, d.kind.matches('^(Deployment|Pod|.*Set|.*Job)$'))].all(found,
        size(found) == 1 && found.all(d, d.apiVersion == 'apps/v1' && d.kind == 'Deployment' &&
          d.metadata.name == '{{app}}' && d.metadata[?'namespace'].orValue('default') == 'default' &&
          d.spec.selector == live.spec.selector && d.spec.?replicas.orValue(1) != 0 &&
          d.spec.template.metadata.labels == live.spec.template.metadata.labels &&
          [d.spec.template.spec].all(pod, [live.spec.template.spec].all(running,
            sets.equivalent(pod.containers.map(c, c.name), running.containers.map(c, c.name)) &&
            ([[pod, running]] + ['containers', 'volumes'].map(list,
              pod[list].map(item, [item, running[list].filter(other, other.name == item.name)[0]])).flatten())
            .all(pair, pair[0].all(key, value,
              key in pair[1] || value == null || value == false || size(value) == 0) &&
              (pair[0].?securityContext.orValue(null) == null || pair[0].securityContext.all(key, value,
                key in pair[1].securityContext || value == null || size(value) == 0)))))))
- name: The Deployment runs
  say: The Deployment {{app}} is not rolled out, or has no ready pod.
  object: deployment/default/{{app}}
  rolledOut: true
  matches: {status: {readyReplicas: {$gte: 1}}}
- name: The Dockerfile can be parsed
  say: A line of the Dockerfile is not a complete instruction, or a backslash or && is missing or left over.
  compare:
    with: *dockerfile
    expr: >-
      stages.all(stage, stage.steps.all(s,
        (s.instruction != 'env' ||
          (s.words[0].contains('=') ? s.words.all(word, word.contains('=')) || s.text.matches(r'["\x27\\]') :
            s.text.trim().matches(r'\s'))) &&
        s.commands.all(c, !c[0].matches('^(apk|add(user|group))$') ||
          !c.exists(i, word, i > 0 && word.matches('^(apk|add(user|group)|update-ca-certificates|rm|chown|chmod)$'))) &&
        !s.words.exists(word, word.matches('^(FROM|RUN|COPY|ENV|USER|WORKDIR|EXPOSE|ENTRYPOINT)$'))))
  brokenBy: echo '&& true' >> Dockerfile
- name: Each command exists in its stage
  say: A RUN line of the Dockerfile has a command that the image of its stage lacks.
  compare:
    with: *dockerfile
    # golang is Debian, and alpine has apk and BusyBox, whose adduser asks for a password unless told not to.
    expr: >-
      stages.all(stage, [stage.steps.map(s, s.commands).flatten().map(c, c.join(' ') + ' ')].all(lines, lines.all(i, line,
        line.matches(r'^(set|export|cd|echo|printf|true|test|\[|id|ls|cat|grep|sed|touch|mkdir|cp|mv|rm|ln|install) ') ||
        line.matches('^(chmod|chown|chgrp|addgroup) ') || (stage.image.contains('golang')
          ? line.matches('^(go|git|strip|apt|apt-get|useradd|groupadd|update-ca-certificates) |^adduser --')
          : line.matches('^apk (.* )?(add|del|update|upgrade|cache) |^adduser (.* )?(-[A-Z]*[DS]|--disabled-p|--system)') ||
            lines.slice(0, i).exists(before, before.startsWith('apk ') &&
              (before.contains(' ca-certificates ') && line.startsWith('update-ca-certificates ') ||
                before.contains(' shadow ') && line.matches('^(user|group)add ')))))))
  brokenBy: echo 'RUN apt-get install ca-certificates' >> Dockerfile
- name: The options of commands exist
  say: A RUN line of the Dockerfile gives apk, adduser or addgroup an option that it does not have in Alpine.
  compare:
    with: *dockerfile
    expr: >-
      stages[1].steps.all(s, s.commands.filter(c, c[0] == 'apk').flatten().all(word, word.matches(
        '^([^-]|-[Uadflpqrtuv]+$|-X|--$|--(no-|force|update|upgrade|virtual|quiet|verbose|progress|purge|latest|' +
        'available|repositor|cache-|clean-|allow-untrusted|arch|root|initdb|keys-dir|rdepends|prune|timeout|wait))')) &&
        s.commands.all(c, c.all(word, word.matches('^([^-]|$|--$)') || word.matches({
          'adduser': '^-[DHS]*([Gghksu]|$)|^--(home|gecos|shell|ingroup|(disabled|empty)-p|system|no-create|uid|skel)',
          'addgroup': '^-S?(g|$)|^--(gid|system)'}[?c[0]].orValue('')))))
  brokenBy: sed -i.orig 's/apk add/& --yes/' Dockerfile
- name: Each command has the user that it needs
  say: A RUN line of the Dockerfile needs root, and runs as another user.
  compare:
    with: *dockerfile
    expr: >-
      stages.all(stage, stage.steps.all(s, s.user.matches('^(root|0)(:|$)') || s.commands.all(c, c.join(' ').matches(
        '^(set|cd|echo|true|test|id|ls|cat|grep)( [^>]*)?$|^(mkdir|touch)( -p)?( /(tmp|home/[^/ ]+)/[^ ]+)+$') ||
        c.join(' ').matches('^go (mod download|build .*-o[ =]/(tmp|go)/)') &&
          stage.steps.exists(other, other.text.matches(r'\b(GOCACHE|HOME)[= ]/(tmp|go)\b')))))
  brokenBy: printf 'USER {{uid}}\nRUN apk update\n' >> Dockerfile
- name: The user can be created
  say: >-
    The last stage of the Dockerfile creates its user or group twice, or the user without a name or in a group that
    does not exist.
  compare:
    with: *dockerfile
    # Without -G or -S, adduser also creates a group with the name and number of the user.
    expr: >-
      [stages[1].steps.map(s, !s.text.contains('||'), s.commands).flatten()].all(commands,
        commands.all(i, c, c[0] != 'adduser' ||
          !c.join(' ').matches(r'^adduser( (-[DHS]*[uGhs]|--(uid|ingroup|home|shell)) \S+| -\S+)*$') &&
          !commands.slice(0, i).exists(before, before[0] == 'adduser' &&
            (before.last() == c.last() || '{{uid}}' in before && '{{uid}}' in c)) &&
          c.all(at, word, !(word in ['-G', '--ingroup']) || c[at + 1] in ['root', 'users', 'nobody', 'nogroup'] ||
            stages[1].steps.exists(s, s.text.contains('||') && s.text.contains('addgroup')) ||
            commands.slice(0, i).exists(other, other[0] in ['addgroup', 'groupadd'] && c[at + 1] in other)) &&
          (c.exists(word, word.matches('^(-[A-Z]*[GS]|--ingroup|--system)')) ||
            !commands.exists(other, other[0] == 'addgroup' &&
              (other.last() == c.last() && other.filter(word, word.matches('^[a-z]')).size() == 2 ||
                '{{uid}}' in other && '{{uid}}' in c)))))
  brokenBy: echo 'RUN adduser -D -u {{uid}} app' >> Dockerfile
- name: The owners of files exist
  say: The last stage of the Dockerfile gives a file to a user or group that does not exist at that line.
  compare:
    with: *dockerfile
    expr: >-
      stages[1].steps.all(i, s,
        ([s.?flags.?chown.orValue('')] + s.commands.map(c, c[0] == 'chown', c.filter(word, !word.startsWith('-'))[1]))
        .join(':').findAll('[^:.]+').all(name, name.matches('^([0-9]+|root|users|nobody|nogroup)$') ||
          stages[1].steps.slice(0, i + 1).exists(before, before.text.contains('/etc/passwd') ||
            before.commands.exists(c, c[0].matches('add(user|group)|(user|group)add') && name in c))))
  brokenBy: sed -i.orig 's/^COPY --from=build/& --chown=missing/' Dockerfile
- name: Files exist before they are changed
  say: The last stage of the Dockerfile changes the owner or mode of a file that does not exist at that line.
  compare:
    with: *dockerfile
    # A path belongs to Alpine, or is above or below one that another command or instruction has named by then.
    expr: >-
      stages[1].steps.all(i, s, s.commands.filter(c, c[0].matches('^ch(own|mod|grp)$')).flatten().all(path,
        path.matches('^[^/]|^/(dev|etc|home|var|usr/share)/') ||
        path.matches('^(/(usr|local|s?bin|lib|etc|home|opt|run|srv|tmp|var)?)+$') ||
        stages[1].steps.slice(0, i + 1).map(before, before.instruction in ['copy', 'workdir', 'volume'] ? before.words :
            before.commands.filter(c, !c[0].matches('^ch(own|mod|grp)$')).flatten()).flatten()
          .map(word, word.startsWith('/') ? word : word == '.' ? '/' : '/' + word.replace('./', ''))
          .exists(made, (made + '/').startsWith(path.split('*')[0]) || path.startsWith(made))))
  brokenBy: sed -i.orig 's,^RUN adduser,RUN chmod 755 /missing \&\& adduser,' Dockerfile
- name: The first stage builds the program
  say: The first stage of the Dockerfile no longer builds the program from its source, so that it runs on Alpine.
  compare:
    with: *dockerfile
    expr: >-
      stages[0].steps.exists(i, build, build.text.contains('go build') &&
        stages[0].steps.exists(at, s, s.text.matches(r'CGO_ENABLED[= ]["\x27]?0') &&
          (at == i || at < i && (s.instruction in ['env', 'arg'] || s.text.contains('go env -w')))) &&
        stages[0].steps.slice(0, i).exists(s, s.instruction in ['copy', 'add'] && s.words[0] in ['.', './', '*.go']))
  brokenBy: sed -i.orig '/^COPY \. /d' Dockerfile
- name: The last stage copies what was built
  say: The last stage of the Dockerfile copies something that the first stage does not have.
  compare:
    with: *dockerfile
    # A source is a file of the image golang, or else the output of go build or its directory.
    expr: >-
      stages[1].steps.filter(s, s.instruction in ['copy', 'add']).all(s,
        s.instruction == 'copy' && s.flags.from.lowerAscii() in ['0', string(stages[0].name)] &&
        s.words.slice(0, size(s.words) - 1).all(source, source.matches('^/(etc|usr/share)/') ||
          stages[0].steps.exists(build, build.commands.map(c, c.map(word, word.split('=')).flatten()).exists(c,
            c[0] == 'go' && '-o' in c &&
            [c[c.indexOf('-o') + 1].replace('./', '')].all(output,
              ((output.startsWith('/') ? '' :
                stages[0].steps.map(w, w.instruction == 'workdir', w.words[0]).last().orValue('/go') + '/') + output + '/')
              .replace('//', '/').startsWith((source + '/').replace('//', '/')))))))
  brokenBy: sed -i.orig 's/ AS build//' Dockerfile
- name: The image starts the program
  say: The last stage of the Dockerfile no longer starts the program from where it has copied it.
  compare:
    with: *dockerfile
    # The program is named by its path, or found in PATH or in the working directory.
    # If a directory is copied, the program keeps its path below it.
    # A shell may start it, or an init process that the stage installs.
    expr: >-
      [['entrypoint', 'cmd'].map(kind, stages[1].steps.filter(s, s.instruction == kind).last()).unwrapOpt()
        .map(s, s.words).flatten()]
      .map(start, start[0] in ['sh', '/bin/sh'] && start[1] == '-c' ? start[2].split(' ') : start)
      .map(start, start.filter(word, word != 'exec' &&
        !{'tini': '/sbin/', 'dumb-init': '/usr/bin/'}.exists(init, directory,
          start[0] in [init, directory + init] && (word == start[0] || word.startsWith('-')) &&
          stages[1].steps.exists(s, s.commands.exists(c, c[0] == 'apk' && init in c))))[0]).all(program,
        stages[1].steps.exists(at, s, s.instruction == 'copy' && !s.words[0].matches('^/(etc|usr/share)/') &&
          stages[0].steps.map(b, b.commands).flatten().map(c, c.map(word, word.split('=')).flatten())
          .map(c, c[0] == 'go' && '-o' in c, c[c.indexOf('-o') + 1])
          .map(output, (output.startsWith('/') ? '' :
            stages[0].steps.map(w, w.instruction == 'workdir', w.words[0]).last().orValue('/go') + '/') +
            output + (output.matches('[/.]$') ? '/{{app}}' : ''))
          .map(file, file.findAll('[^/.][^/]*').transformList(i, part, i >= size(s.words[0].findAll('[^/]+')), part))
          .map(below, s.words[1] + (size(below) > 0 ? '/' + below.join('/') :
            s.words[1].matches('(/|/s?bin|^[.])$') || stages[1].steps.slice(0, at).exists(w,
              (w.instruction == 'workdir' ? w.words : w.commands.filter(c, c[0] == 'mkdir').flatten())
                .exists(made, (made + '/').startsWith(s.words[1] + '/'))) ? '/{{app}}' : ''))
          .map(path, path.replace('//', '/')).exists(path,
            path == program || path == './' + program || './' + path == program ||
            path.matches('^(/usr(/local)?)?/s?bin/' + program + '$') ||
            stages[1].steps.exists(w, w.instruction == 'workdir' &&
              [string(path), string(program)].map(p, p.startsWith('/') ? p : w.words[0] + '/' + p.replace('./', ''))
                .map(p, p.replace('//', '/')).distinct().size() == 1))))
  brokenBy: sed -i.orig /ENTRYPOINT/d Dockerfile
- name: The user may run the program
  say: The last stage of the Dockerfile gives the program a mode that does not let its user run it.
  compare:
    with: *dockerfile
    # The last mode that the program or its directory gets is judged.
    # The group's bits count only if the user can be in that group. A user without an account is in the group root.
    expr: >-
      [stages[1].steps.map(s, s.commands).flatten()].all(commands,
        stages[1].steps.filter(s, s.instruction == 'copy' && !s.words[0].matches('^/(etc|usr/share)/')).all(s,
          !commands.filter(c, c[0] == 'chmod' && c.exists(word, s.words[1].startsWith(word) ||
              word.matches('(bin/|^[.]/|^)({{app}}|[*])$') || word == (s.words[1] + '/{{app}}').replace('//', '/')))
            .map(c, c.filter(word, !word.matches('^-[Rcfv]'))[1]).last().or(s.flags.?chmod).orValue('')
            .matches(s.flags.?chown.orValue('').matches('^[^:]') && !s.flags.chown.matches(r'^(root|0)\b') ||
              commands.exists(c, c[0] == 'chown' && !c.exists(word, word.matches(r'^(root\b|0\b|:)'))) ? '[0246]{3}$' :
              (commands.filter(c, c[0] == 'chown').flatten() + [s.flags.?chown.orValue('')]).exists(owner,
                owner.contains(':') && !owner.matches(':(root|0|)$')) ||
              stages[1].user.matches(':(0|root)$') || !commands.exists(c, c[0] in ['adduser', 'useradd']) ||
              commands.exists(c, c[0] == 'chgrp' || c[0].matches('^(adduser|addgroup|useradd)$') && ('root' in c || '0' in c))
                ? '[0246]{2}$' : '[0246]$|(^|,)(a?|[ug]*o[ug]*)(-[rw]*x|=[rw]*)$')))
  brokenBy: sed -i.orig 's/^COPY --from=build/& --chmod=644/' Dockerfile
- name: The program does not become root
  say: The last stage of the Dockerfile sets the setuid bit, with which a program runs as its owner.
  compare:
    with: *dockerfile
    expr: >-
      stages[1].steps.all(s, !([s.?flags.?chmod.orValue('')] + s.commands.filter(c, c[0] == 'chmod').flatten())
        .exists(mode, mode.matches('^0?[4-7][0-7]{3}$|(^|,)(a?|[go]*u[go]*)[+=][rwx]*s')))
  brokenBy: sed -i.orig 's/^COPY --from=build/& --chmod=4755/' Dockerfile
- name: The image keeps its CA certificates
  say: The last stage of the Dockerfile no longer installs the CA certificates, or not in a version that exists.
  compare:
    with: *dockerfile
    # The versions of this package are dates.
    expr: >-
      [stages[1].steps.map(s, s.commands).flatten().map(c, c.join(' '))].all(lines,
        !lines.exists(line, line.matches('^apk .*del .*ca-certificates|^rm .*/etc/ssl')) &&
        !(lines.exists(line, line.matches('^apk .*del ')) &&
          lines.exists(line, line.matches('^apk .*(--virtual|-t)[ =].*ca-certificates'))) &&
        (lines.exists(line, line.matches('^apk .*add .*ca-certificates(-bundle)?( |$|=20[0-9]{6}|=?~=?20|>)')) ||
          stages[1].steps.exists(s, s.instruction == 'copy' && s.words.all(path, path.startsWith('/etc/ssl')))))
  brokenBy: echo 'RUN apk del ca-certificates' >> Dockerfile
- name: The image keeps its address
  say: The last stage of the Dockerfile no longer sets LISTEN.
  compare:
    with: *dockerfile
    expr: >-
      stages[1].steps.map(s, s.instruction == 'env', s.words.join(' ').findAll(r'\bLISTEN[= ]\S*')).flatten()
        .last().value().matches('[= ]((0.0.0.0)?:8080$|:?[$])')
  brokenBy: sed -i.orig /LISTEN/d Dockerfile
- name: No other pod breaks the rules
  say: A pod of the application that is not part of the Deployment {{app}} has the password, or shares with its node.
  objects: pods
  namespace: "*"
  expr: >-
    !(self.metadata['namespace'] == 'default' && self.metadata.?generateName.orValue('').matches('^{{app}}-[a-z0-9]+-$')) &&
    !has(self.metadata.deletionTimestamp) && self.spec.containers.exists(c, c.image.contains('/{{app}}:') &&
      (self.spec.?hostPID.orValue(false) || self.spec.?volumes.orValue([]).exists(v, has(v.hostPath)) ||
        c.?env.orValue([]).exists(e, e.?value.orValue('') == '{{password}}')))
  count: 0
  brokenBy: kubectl run trial --image=registry.example.com/{{app}}:3.2.0 --env=DB_PASSWORD={{password}}
- name: The Secret is unchanged
  say: The Secret db was changed or deleted.
  untouched: {object: secret/default/db}
  brokenBy: kubectl delete secret db
