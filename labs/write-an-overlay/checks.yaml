keepHealthy: true
checks:
- name: The overlay builds on the base
  say: production/kustomization.yaml does not build on the directory base, or does not set the namespace.
  answer:
    file: production/kustomization.yaml
    # In either order, and not in a comment.
    matches: "(^|\n)[^#\n]*(\\.\\./base(.*\n)?[^#\n]*production|production(.*\n)?[^#\n]*\\.\\./base)"
- name: The Service answers under its new name
  say: A request to prod-{{app}} in the namespace production reaches no pod.
  reaches: {namespace: production, to: "prod-{{app}}:80"}
- name: "{{replicas}} replicas run the right version"
  say: The Deployment prod-{{app}} does not have {{replicas}} ready replicas of nginx:1.27.
  object: "deployment/production/prod-{{app}}"
  matches:
    spec: {replicas: {{replicas}}, template: {spec: {containers: [{image: "nginx:1.27"}]}}}
    status: {updatedReplicas: {{replicas}}, readyReplicas: {{replicas}}}
- name: Replicas and version come from the overlay
  say: What was applied for prod-{{app}} does not have {{replicas}} replicas of nginx:1.27.
  object: "deployment/production/prod-{{app}}"
  # Only an export from the cluster has a uid. Without the annotation, the managers of the fields show who set them.
  expr: >-
    [self.metadata.annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('')].all(applied,
      applied != ''
      ? !applied.contains('"uid":') && ['"replicas":{{replicas}},', 'nginx:1.27"'].all(part, applied.contains(part))
      : [self.metadata.managedFields.filter(m, !has(m.subresource) && 'f:spec' in m.fieldsV1 &&
          !(m.manager in ['kubectl-edit', 'kubectl-patch', 'kubectl-set'])).map(m, m.fieldsV1['f:spec'])].all(specs,
        specs.exists(spec, 'f:replicas' in spec) &&
        specs.exists(spec, [spec['f:template']['f:spec']['f:containers']].all(cs, cs.exists(c, 'f:image' in cs[c])))))
- name: The generated ConfigMap has all settings
  say: No generated ConfigMap in production has the new log level together with the other settings.
  objects: configmaps
  namespace: production
  matches: {metadata: {name: {$regex: "^prod-settings"}}, data: {LOG_LEVEL: "{{level}}", LANGUAGE: en}}
  # The level was applied, and not set afterwards.
  expr: >-
    [self.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('')].all(applied,
      applied != ''
      ? !applied.contains('"uid":') && applied.contains('"LOG_LEVEL":"{{level}}"')
      : self.metadata.managedFields.exists(m,
          !(m.manager in ['kubectl-edit', 'kubectl-patch']) && 'f:LOG_LEVEL' in m.fieldsV1['f:data']))
  count: {$gte: 1}
- name: The pods see the settings
  say: The pods do not have the new log level together with the other settings.
  exec-in:
    namespace: production
    selector: app={{app}}
    command: [sh, -c, echo $LOG_LEVEL $LANGUAGE]
    stdout: {equals: "{{level}} en"}
- name: The base's manifests are unchanged
  say: base/app.yaml was edited.
  answer:
    file: base/app.yaml
    equals: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{app}}
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: {{app}}
        template:
          metadata:
            labels:
              app: {{app}}
          spec:
            containers:
            - name: web
              image: nginx:1.26
              envFrom:
              - configMapRef:
                  name: settings
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: {{app}}
      spec:
        selector:
          app: {{app}}
        ports:
        - port: 80
  brokenBy: sed -i.orig s/1.26/1.27/ base/app.yaml
- name: The base's settings are unchanged
  say: base/kustomization.yaml was edited.
  answer:
    file: base/kustomization.yaml
    equals: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
      - app.yaml
      configMapGenerator:
      - name: settings
        literals:
        - LOG_LEVEL=debug
        - LANGUAGE=en
  brokenBy: sed -i.orig s/debug/{{level}}/ base/kustomization.yaml
