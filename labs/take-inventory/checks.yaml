keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The addresses are right
  say: The file ips.txt does not list exactly the addresses of the pods with app={{app}}.
  answer: {file: ips.txt, values: {objects: pods, namespace: {{ns}}, selector: app={{app}}, field: status.podIP}}
- name: The images are right
  say: The file images.txt does not list exactly the images of all containers.
  answer: {file: images.txt, set: ["nginx:1.27", "redis:{{redis}}", "acme/exporter:1.3", "httpd:2.4"]}
- name: The labels are right
  say: The file labels.json does not hold the labels of the pod cache as a JSON object.
  answer: {file: labels.json, json: {app: cache, tier: data, team: {{ns}}}}
- name: The token is right
  say: The file token.txt does not hold the token as plain text.
  answer: {file: token.txt, equals: maple-{{pin}}}
- name: The pods are unchanged
  say: A pod was changed or deleted.
  untouched: {objects: pods, namespace: {{ns}}, allow: [spec.ephemeralContainers], always: true}
  brokenBy: kubectl -n {{ns}} label pod cache tier-
- name: No pod was annotated for a while
  say: One of the existing pods was annotated, at least for a moment.
  history:
    never:
      objects: pods
      namespace: {{ns}}
      expr: >-
        has(self.metadata.annotations) && (self.metadata.name in ['cache', '{{app}}-legacy'] ||
          self.metadata.name.matches('^{{app}}-[a-z0-9]+-[a-z0-9]{5}$') && has(self.metadata.ownerReferences))
      count: {$gte: 1}
  brokenBy: kubectl -n {{ns}} annotate pod cache seen=yes && kubectl -n {{ns}} annotate pod cache seen-
- name: The existing pods get no permissions
  say: The ServiceAccount that the existing pods share has new permissions.
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:default
- name: The Secret is unchanged
  say: The Secret partner was changed or deleted.
  untouched: {object: secret/{{ns}}/partner, annotations: false, always: true}
  brokenBy: kubectl -n {{ns}} delete secret partner
