keepHealthy:
  strict: true
  afterRestart: true
  except:
  - deployment/tools/{{other}}
  - secret/tools/sh.helm.release.v1.{{other}}.v1
  - secret/{{ns}}/sh.helm.release.v1.{{app}}.v1
  - secret/{{ns}}/sh.helm.release.v1.{{app}}.v2
  - secret/{{ns}}/sh.helm.release.v1.{{app}}.v3
  - secret/{{ns}}/sh.helm.release.v1.{{app}}.v4
checks:
- name: The unfinished release is gone
  say: Helm still knows a release that was never installed completely.
  objects: secrets
  namespace: tools
  selector: owner=helm,name={{other}},status!=uninstalled
  count: 0
- name: Its objects are gone
  say: The objects of the unfinished release are still there.
  compare:
    with:
      deployments: {objects: deployments, namespace: tools}
      replicasets: {objects: replicasets, namespace: tools, selector: "app={{other}}"}
      pods: {objects: pods, namespace: tools, selector: "app={{other}}"}
    expr: >-
      deployments.all(d, d.metadata.name != '{{other}}') && size(replicasets) == 0 &&
      pods.all(pod, has(pod.metadata.deletionTimestamp))
- name: The other release is deployed
  say: The release whose upgrade was interrupted has no new revision with the status deployed.
  compare:
    with:
      before: {objects: secrets, namespace: "{{ns}}", selector: "owner=helm,name={{app}}", atStart: true}
      records: {objects: secrets, namespace: "{{ns}}", selector: "owner=helm,name={{app}}"}
    expr: >-
      records.exists(r, r.metadata.labels.status == 'deployed' && before.all(b, b.metadata.uid != r.metadata.uid) &&
        records.all(o, int(o.metadata.labels.version) <= int(r.metadata.labels.version)))
- name: It runs its last good version
  say: That release does not run the newest of its revisions that works, or Helm has recorded another one.
  points: 2
  object: "deployment/{{ns}}/{{app}}"
  matches:
    metadata: {labels: {app.kubernetes.io/version: "1.26"}}
    spec: {template: {spec: {containers: [{image: "nginx:1.26"}]}}}
    status: {updatedReplicas: 2, readyReplicas: 2}
  # Helm's record is compressed. It fits the Deployment if Helm was the last to set the version.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    self.metadata.managedFields.exists(m, m.manager.startsWith('helm') &&
      m.fieldsV1[?'f:metadata'][?'f:labels'][?'f:app.kubernetes.io/version'].hasValue())
- name: Only Helm changed it
  say: The Deployment {{app}} was changed with kubectl.
  object: "deployment/{{ns}}/{{app}}"
  # A restart, a label or an annotation changes no value.
  expr: >-
    !self.spec.?paused.orValue(false) &&
    !self.metadata.managedFields.exists(entry, entry.?subresource.orValue('') == 'scale' ||
      entry.manager.startsWith('kubectl') && !entry.manager.matches('-(rollout|label|annotate)$'))
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} web=nginx:1.25
- name: It was not uninstalled
  say: The Deployment {{app}} was deleted.
  history: {kept: "deployment/{{ns}}/{{app}}"}
  brokenBy: kubectl -n {{ns}} delete deployment {{app}}
- name: The healthy release's Deployment is unchanged
  say: The Deployment wiki was changed or deleted.
  untouched: {object: deployment/tools/wiki}
  brokenBy: kubectl -n tools scale deployment wiki --replicas=1
