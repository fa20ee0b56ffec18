keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The plan exists
  say: "There is no backup plan {{database}} in {{ns}} for the database {{database}}."
  object: "backupplan/{{ns}}/{{database}}"
  expr: "self.spec.source.database == '{{database}}' && !has(self.metadata.deletionTimestamp)"
- name: It runs daily and keeps enough
  say: "The plan does not run every day, or does not keep {{copies}} copies."
  object: "backupplan/{{ns}}/{{database}}"
  expr: "self.spec.interval == 'Daily' && self.spec.retention.copies == {{copies}}"
- name: Its copies are encrypted
  say: The plan does not write to the encrypted target.
  object: "backupplan/{{ns}}/{{database}}"
  matches: {spec: {target: cellar}}
- name: No further plan is left
  say: There is a plan other than wiki and {{database}} in {{ns}}.
  objects: backupplans
  namespace: "*"
  expr: objects.all(plan, plan.metadata['namespace'] == '{{ns}}' && plan.metadata.name in ['wiki', '{{database}}'])
  brokenBy: kubectl -n {{ns}} get backupplans wiki -o yaml | sed s/wiki/trial/ | kubectl create -f -
- name: The targets stay as they are
  say: A backup target was added, changed or deleted.
  untouched: {objects: backuptargets, additions: false, annotations: false}
  brokenBy: kubectl patch backuptarget attic --type merge -p '{"spec":{"encrypted":true}}'
- name: The other plan stays as it is
  say: The plan wiki was changed or deleted.
  untouched: {object: "backupplan/{{ns}}/wiki", annotations: false}
  brokenBy: kubectl -n {{ns}} delete backupplan wiki
- name: The CRDs stay as they are
  say: A CustomResourceDefinition was added, changed or deleted.
  untouched: {objects: crds, additions: false, annotations: false}
  brokenBy: kubectl delete crd backupplans.vault.example.com
