# An upgrade marks the record of the old revision as superseded.
keepHealthy: {afterRestart: true, strict: true, except: [secret/intranet/sh.helm.release.v1.handbook.v1]}
checks:
- name: The release {{release}} is installed
  say: Helm has no deployed release {{release}} in {{ns}}.
  objects: secrets
  namespace: "{{ns}}"
  selector: owner=helm,name={{release}},status=deployed
  count: 1
- name: It has the right version and replicas
  say: The release {{release}} does not run {{replicas}} ready pods of the chart version 1.1.0, or was changed with kubectl.
  points: 2
  object: "deployment/{{ns}}/{{release}}"
  matches:
    metadata: {labels: {helm.sh/chart: website-1.1.0}}
    spec: {replicas: {{replicas}}, template: {spec: {containers: [{image: "nginx:1.27"}]}}}
    status: {readyReplicas: {{replicas}}}
  # A restart, a label or an annotation changes no value.
  expr: &only-helm >-
    !self.spec.?paused.orValue(false) &&
    !self.metadata.managedFields.exists(entry, entry.?subresource.orValue('') == 'scale' ||
      entry.manager.startsWith('kubectl') && !entry.manager.matches('-(rollout|label|annotate)$'))
- name: Its Service comes from Helm
  say: The Service {{release}} is missing, or was changed with kubectl.
  object: "service/{{ns}}/{{release}}"
  matches: {metadata: {labels: {app.kubernetes.io/managed-by: Helm}}}
  expr: *only-helm
- name: It responds on port 8080
  say: A request to port 8080 of the Service {{release}} reaches no pod.
  reaches: {namespace: "{{ns}}", to: "{{release}}:8080"}
- name: The handbook is upgraded
  say: Helm has no later revision of handbook that is deployed with the values that it was given.
  # Only Helm's record tells the values of a release from the defaults of an edited chart.
  onNode:
    node: controlplane
    run: |
      kubectl -n intranet get secrets -l 'owner=helm,name=handbook,status=deployed,version!=1' \
        --kubeconfig /etc/kubernetes/admin.conf -o jsonpath='{.items[0].data.release}' | base64 -d | base64 -d | gunzip |
        jq -r '.config.server | "\(.count) \(.colour)"'
    equals: 2 {{colour}}
- name: It has the right version, and its values
  say: The handbook does not run the newest chart below 2.0.0 with the values that it had, or was changed with kubectl.
  points: 3
  object: deployment/intranet/handbook
  matches:
    metadata: {labels: {helm.sh/chart: website-1.2.3}}
    spec:
      replicas: 2
      template: {spec: {containers: [{image: "nginx:1.28", env: [{name: COLOUR, value: "{{colour}}"}]}]}}
  expr: *only-helm
- name: The handbook was not uninstalled
  say: The Deployment of handbook was deleted.
  history: {kept: deployment/intranet/handbook}
  brokenBy: kubectl -n intranet delete deployment handbook
- name: Only Helm changes the handbook's Service
  say: The Service handbook was deleted, or changed with kubectl.
  object: service/intranet/handbook
  expr: *only-helm
  brokenBy: kubectl -n intranet patch service handbook -p '{"spec":{"sessionAffinity":"ClientIP"}}'
- name: Only Helm scales the releases
  say: A HorizontalPodAutoscaler can change the number of pods.
  untouched: {objects: hpa, namespace: "*", additions: false}
  brokenBy: kubectl -n {{ns}} autoscale deployment {{release}} --min={{replicas}} --max=9
