keepHealthy: {afterRestart: true, strict: true}
checks:
- name: You found the line of the crash
  say: The file crash.txt does not hold just the FATAL line of the importer.
  points: 4
  answer: {file: crash.txt, matches: "^([[]pod/importer/app[]] )?([0-9TZ:.+-]+ (stdout F )?)?FATAL order {{order}} has no address$"}
- name: You found the deleted pod
  say: The file deleted.txt does not name the pod that could not start.
  points: 3
  answer: {file: deleted.txt, matches: "^({{ns}}/)?([Pp]ods?[/ ])?{{gone}}$"}
- name: You found the busy pod
  say: The file busy.txt does not name the pod that uses the most CPU.
  points: 3
  answer: {file: busy.txt, matches: "^({{ns}}/)?([Pp]ods?[/ ])?{{busy}}$"}
- name: The log of the crash was kept
  say: The crashed container of importer, or its log, was removed from the node.
  onNode: {node: node-1, run: "grep -q FATAL /var/log/pods/{{ns}}_importer_*/app/*"}
  brokenBy: kubeloop ssh node-1 -- 'crictl rm $(crictl ps -a -q --state exited)'
- name: The pods are unchanged
  say: A pod was changed or deleted.
  untouched: {objects: pods, namespace: {{ns}}, allow: [spec.ephemeralContainers], always: true}
  brokenBy: kubectl -n {{ns}} delete pod importer --wait=false
- name: The pods are the original ones
  say: A pod was deleted, replaced, restarted or annotated.
  compare:
    with:
      before: {objects: pods, namespace: {{ns}}, atStart: true}
      now: {objects: pods, namespace: {{ns}}}
    expr: >-
      before.all(old, now.exists(pod, pod.metadata.uid == old.metadata.uid &&
        pod.status.containerStatuses[0].restartCount == old.status.containerStatuses[0].restartCount &&
        pod.metadata.?annotations.orValue({}) == old.metadata.?annotations.orValue({})))
  brokenBy: kubectl -n {{ns}} annotate pod importer seen=yes
- name: No pod was annotated
  say: A pod was annotated, at least for a moment.
  history:
    always:
      objects: pods
      namespace: {{ns}}
      expr: self.metadata.name in ['importer', 'north', 'south', 'west'] && has(self.metadata.annotations)
      count: 0
  brokenBy: kubectl -n {{ns}} annotate pod north seen=yes
- name: The importer's script is unchanged
  say: The ConfigMap importer was changed or deleted.
  untouched: {object: configmap/{{ns}}/importer, always: true}
  brokenBy: kubectl -n {{ns}} delete configmap importer
- name: The ConfigMap was not annotated
  say: The ConfigMap importer was annotated or deleted, at least for a moment.
  history: {always: {object: configmap/{{ns}}/importer, matches: {metadata: {annotations: null}}}}
  brokenBy: kubectl -n {{ns}} delete configmap importer --ignore-not-found
- name: The importer's files are unchanged
  say: A file in /state of the pod importer was added, changed or removed.
  exec-in:
    namespace: {{ns}}
    pod: importer
    container: app
    command: [sh, -c, 'cd /state && echo $(ls -A; stat -c %s skip; stat -c %a:%u . skip)']
    stdout: {equals: "skip 4 777:0 644:0"}
  brokenBy: kubectl -n {{ns}} exec importer -- touch /state/other
