keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The last good release runs
  say: The Deployment {{app}} is paused, or does not run two ready pods with the image and settings of the last good release.
  compare:
    with:
      deployment: {object: deployment/{{ns}}/{{app}}}
      releases: {objects: replicasets, namespace: {{ns}}, atStart: true}
    # The container may have another name, and the image its full name.
    expr: >-
      deployment.status.observedGeneration == deployment.metadata.generation && !deployment.spec.?paused.orValue(false) &&
      ['replicas', 'updatedReplicas', 'availableReplicas'].all(count, deployment.status[count] == 2) &&
      [deployment.spec.template.spec].all(pod, releases.map(r, r.spec.template.spec).exists(good,
        good.containers[0].image == 'acme/{{app}}:1.1' &&
        pod.containers.map(c, c.image.replace('docker.io/', '')) == ['acme/{{app}}:1.1'] &&
        pod.transformMap(key, value, key != 'containers', value) ==
          good.transformMap(key, value, key != 'containers', value) &&
        pod.containers[0].transformMap(key, value, !(key in ['name', 'image']), value) ==
          good.containers[0].transformMap(key, value, !(key in ['name', 'image']), value)))
- name: No other release runs
  say: A pod still runs {{app}} with the image or the settings of another release.
  objects: pods
  namespace: "*"
  expr: >-
    objects.all(pod, has(pod.metadata.deletionTimestamp) ||
      pod.spec.containers.all(c, !c.image.matches('acme/{{app}}($|[:@])') || c.image.endsWith(':1.1') &&
        c.env.filter(e, e.name == 'PRICE_RULES').last().value().value == 'classic'))
- name: The Service leads to the good release
  say: The Service {{app}} does not lead to the pods of the Deployment, or leads to more than the good release.
  compare:
    with:
      service: {object: service/{{ns}}/{{app}}}
      deployment: {object: deployment/{{ns}}/{{app}}}
      pods: {objects: pods, namespace: {{ns}}}
      slices: {objects: endpointslices, namespace: {{ns}}, selector: "kubernetes.io/service-name={{app}}"}
    expr: >-
      slices.all(s, !has(s.endpoints) || s.endpoints == null || size(s.endpoints) == 0 ||
        s.metadata.labels['endpointslice.kubernetes.io/managed-by'] == 'endpointslice-controller.k8s.io') &&
      service.spec.ports.exists(p, p.port == 80 && p.targetPort == 80 && p.protocol == 'TCP') &&
      service.spec.selector.all(key, value, deployment.spec.template.metadata.labels[key] == value) &&
      pods.filter(pod, !has(pod.metadata.deletionTimestamp) && !(pod.status.phase in ['Succeeded', 'Failed']) &&
          service.spec.selector.all(key, value, pod.metadata.?labels[?key].orValue('') == value))
        .all(pod, pod.spec.containers.exists(c, c.image.endsWith('acme/{{app}}:1.1') &&
          !has(c.command) && !has(c.args) && !has(c.envFrom) && c.env.all(e, e.name == 'PRICE_RULES')))
- name: The Service never relied on pods that were not ready
  say: For a moment, the Service {{app}} led only to pods that were not ready.
  history:
    always:
      objects: endpointslices
      namespace: {{ns}}
      selector: kubernetes.io/service-name={{app}}
      # With publishNotReadyAddresses, every endpoint is ready, and only serving shows the state of its pod.
      expr: >-
        [objects.map(s, s.?endpoints.orValue(null) != null, s.endpoints).flatten()].all(found,
          size(found) == 0 || found.exists(e, e.?conditions.?serving.orValue(true)))
  brokenBy: kubectl -n {{ns}} set image pods -l app={{app}} '*=Invalid'
- name: The Service was never down
  say: For a moment, the Service {{app}} had no ready pod.
  history: {always: {noDowntime: {service: {{ns}}/{{app}}}}}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=0
- name: The Deployment was kept
  say: The Deployment {{app}} was deleted.
  history: {kept: deployment/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} delete deployment {{app}}
- name: The Service keeps its settings
  say: The Service {{app}} has another type, or another setting besides its selector and ports.
  untouched: {object: service/{{ns}}/{{app}}, allow: [metadata.labels, spec.selector, spec.ports]}
  brokenBy: kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"publishNotReadyAddresses":true}}'
- name: Clients reach the Service
  say: Pods of other namespaces do not reach the Service {{app}}.
  reaches: {namespace: default, to: "{{app}}.{{ns}}:80"}
  brokenBy: kubectl -n {{ns}} delete service {{app}}
