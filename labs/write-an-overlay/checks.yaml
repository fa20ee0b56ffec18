keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The overlay builds on the base
  say: The overlay does not build, does not use the directory base, or gives an object a wrong name or namespace.
  compare:
    with: {overlay: {file: production/kustomization.yaml}, built: {kustomize: production}}
    expr: >-
      (overlay[0].?resources.orValue([]) + overlay[0].?bases.orValue([])).exists(path,
        path.matches('^([.]/)?[.][.]/base/?$')) &&
      built.exists(o, o.kind == 'Service' && o.metadata.name == 'prod-{{app}}') &&
      built.all(o, o.kind == 'Namespace' ||
        o.metadata['namespace'] == 'production' && o.metadata.name.startsWith('prod-'))
- name: The Service answers under its new name
  say: A request to prod-{{app}} in the namespace production reaches no pod.
  reaches: {namespace: production, to: "prod-{{app}}:80"}
- name: "{{replicas}} replicas run the right version"
  say: The Deployment prod-{{app}} does not have {{replicas}} ready replicas of nginx:1.27.
  object: "deployment/production/prod-{{app}}"
  matches:
    spec:
      replicas: {{replicas}}
      template:
        spec:
          containers:
            $any: {image: {$regex: "^(docker.io/)?(library/)?nginx:1[.]27$"}}
            $none: {image: {$regex: "nginx:1[.]26$"}}
    status: {replicas: {{replicas}}, updatedReplicas: {{replicas}}, readyReplicas: {{replicas}}}
  expr: self.status.observedGeneration == self.metadata.generation
- name: The Deployment and the Service are those that the overlay builds
  say: The overlay does not build the Deployment or the Service prod-{{app}} that is in the cluster.
  compare:
    with:
      built: {kustomize: production}
      live: {object: "deployment/production/prod-{{app}}"}
      service: {object: "service/production/prod-{{app}}"}
    expr: >-
      built.exists(o, o.kind == 'Service' && o.spec.selector == service.spec.selector &&
        o.spec.ports.map(p, p.port) == service.spec.ports.map(p, p.port) &&
        o.spec.ports.map(p, p.?targetPort.orValue(p.port)) == service.spec.ports.map(p, p.targetPort)) &&
      built.exists(o, o.kind == 'Deployment' && o.metadata.name == live.metadata.name &&
        o.spec.replicas == live.spec.replicas &&
        o.spec.template.metadata.labels == live.spec.template.metadata.labels &&
        o.spec.template.spec.containers.map(c, c.?env.orValue([]).map(e, e.name + '=' + e.?value.orValue(''))) ==
          live.spec.template.spec.containers.map(c, c.?env.orValue([]).map(e, e.name + '=' + e.?value.orValue(''))) &&
        o.spec.template.spec.containers.map(c, [c.name, c.image, c.?envFrom.orValue([])]) ==
          live.spec.template.spec.containers.map(c, [c.name, c.image, c.?envFrom.orValue([])]))
- name: The generated ConfigMap has all settings
  say: The overlay's ConfigMap does not have exactly the right settings, or is not the one that the Deployment uses.
  compare:
    with:
      built: {kustomize: production}
      maps: {objects: configmaps, namespace: production}
      live: {object: "deployment/production/prod-{{app}}"}
    expr: >-
      built.exists(o, o.kind == 'ConfigMap' && o.metadata.name.matches('^prod-settings(-[a-z0-9]{10})?$') &&
        o.data == {'LOG_LEVEL': '{{level}}', 'LANGUAGE': 'en'} &&
        !has(o.binaryData) && !o.?immutable.orValue(false) &&
        maps.exists(m, m.metadata.name == o.metadata.name && m.data == o.data) &&
        live.spec.template.spec.containers.exists(c, c.envFrom.exists(e, e.configMapRef.name == o.metadata.name)))
- name: The pods see the settings
  say: The pods do not have the new log level together with the other settings.
  onNode:
    node: node-1
    # By the name of the pod, because the overlay may change its labels.
    run: |
      crictl ps --namespace production | grep -E ' prod-{{app}}-[a-z0-9]+-[a-z0-9]{5} ' | while read -r container rest; do
        crictl exec $container sh -c 'echo $LOG_LEVEL $LANGUAGE' 2> /dev/null
      done | grep . | sort -u
    equals: "{{level}} en"
- name: The application runs only once
  say: The cluster has a Deployment or Service of {{app}} with another name or in another namespace.
  compare:
    with: {deployments: {objects: deployments, namespace: "*"}, services: {objects: services, namespace: "*"}}
    expr: >-
      (deployments + services).all(o, o.metadata.name == 'prod-{{app}}' && o.metadata['namespace'] == 'production' ||
        ![o.metadata.name, o.spec.?selector.?app.orValue(''), o.spec.?template.?metadata.?labels.?app.orValue('')]
          .exists(name, name.contains('{{app}}')))
  brokenBy: kubectl -n production apply -k base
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
