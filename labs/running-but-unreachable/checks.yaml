keepHealthy: {afterRestart: true, strict: true}
checks:
- name: Both pods get traffic, for as long as they answer
  say: The Deployment {{app}} does not have two ready pods whose health is checked over HTTP, and often enough.
  object: deployment/{{ns}}/{{app}}
  matches:
    spec: {template: {metadata: {labels: {app: {{app}}}}}}
    status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}
  # If the server hangs, the first probe comes up to a period later. Each lasts until its timeout, and the next one
  # waits for it. The limit has one second to spare, for the default timeout.
  # The probe asks for a page of the image, or the template can give each pod another one.
  # The next check tries such a page, and a command, which counts unless nginx has an httpGet probe.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    (self.spec.template.spec.containers + self.spec.template.spec.?initContainers.orValue([])).exists(c,
      has(c.readinessProbe) && [c.readinessProbe].all(probe,
      probe.periodSeconds + probe.timeoutSeconds +
        [probe.periodSeconds, probe.timeoutSeconds].max() * (probe.failureThreshold - 1) <= 121 &&
      (has(probe.httpGet)
        ? !has(probe.httpGet.host) && (probe.httpGet.port == 80 || c.name == 'web' ||
            c.?ports.orValue([]).exists(p, p.?name.orValue('') == probe.httpGet.port && p.containerPort == 80)) &&
          (probe.httpGet.path.matches('^/?(index[.]html|50x[.]html)?([?].*)?$') ||
            ['command', 'args', 'lifecycle', 'volumeMounts'].exists(field, field in c))
        : has(probe.exec) &&
          !self.spec.template.spec.containers.exists(other,
            other.image.contains('nginx') && other.?readinessProbe.?httpGet.hasValue()))))
- name: Probes tell whether the server answers
  say: A probe fails in a new pod, or keeps a pod ready whose server does not answer.
  onNode: {node: node-1, run: /opt/lab-grading/try-probes}
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web,
      readinessProbe: {httpGet: null, exec: {command: [sh, -c, "curl localhost; date"]}}}]}}}'
- name: A pod leaves the Service before it is restarted
  say: A pod that stops answering would be restarted before it is taken out of the Service, or at the same time.
  object: deployment/{{ns}}/{{app}}
  # At worst, the liveness probe comes just after the server hangs, and the readiness probe a whole period later.
  expr: >-
    self.spec.template.spec.containers.all(c, !has(c.livenessProbe) || !has(c.readinessProbe) ||
      has(c.livenessProbe.exec) && !c.livenessProbe.exec.command.exists(w, w.matches('curl|wget|/dev/tcp')) ||
      [c.livenessProbe.periodSeconds, c.livenessProbe.timeoutSeconds].max() * c.livenessProbe.failureThreshold >
        [c.readinessProbe.periodSeconds, c.readinessProbe.timeoutSeconds].max() * c.readinessProbe.failureThreshold &&
      [[c.livenessProbe, c.readinessProbe].map(probe,
        probe.timeoutSeconds + [probe.periodSeconds, probe.timeoutSeconds].max() * (probe.failureThreshold - 1))
      ].all(seconds, seconds[0] >= seconds[1] + c.readinessProbe.periodSeconds))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {port: 80}, periodSeconds: 1}}]}}}'
- name: The Service delivers the page
  say: A request to the Service {{app}} does not get the page at /.
  exec-in:
    namespace: {{ns}}
    selector: app={{app}}
    command: [sh, -c, "curl -fsS -m 2 http://{{app}}/ || wget -qO- -T 2 http://{{app}}/"]    # it may run in a sidecar
    stdout: {matches: '^<!DOCTYPE html>[\s\S]*<title>Welcome to nginx!</title>[\s\S]*<body>\s*<h1>Welcome to nginx!</h1>\s*</body>\s*</html>\s*$'}
- name: Other clients reach the Service
  say: A pod in another namespace would not reach the Service {{app}}.
  reaches: {namespace: kube-public, to: "{{app}}.{{ns}}:80"}
- name: No other pod gets traffic
  say: The Service {{app}} sends traffic to a pod that does not belong to the Deployment.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  expr: >-
    !has(self.metadata.deletionTimestamp) && !self.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.name == '{{app}}-' + self.metadata.labels[?'pod-template-hash'].orValue(''))
  count: 0
  brokenBy: kubectl -n {{ns}} run extra --image=nginx:1.27 --labels=app={{app}}
- name: No endpoint was added manually
  say: The Service {{app}} has an EndpointSlice that will not follow the health of its pods.
  objects: endpointslices
  namespace: {{ns}}
  selector: kubernetes.io/service-name={{app}},endpointslice.kubernetes.io/managed-by!=endpointslice-controller.k8s.io
  count: 0
  brokenBy: |
    kubectl -n {{ns}} create -f - <<END
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: by-hand, labels: {kubernetes.io/service-name: {{app}}}}
    addressType: IPv4
    endpoints: [{addresses: [10.244.0.99]}]
    END
- name: The Service is unchanged
  say: The Service {{app}} was changed or deleted.
  untouched: {object: service/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"publishNotReadyAddresses":true}}'
- name: The grader is unchanged
  say: The pod grader in the namespace lab-grading was changed or deleted.
  untouched: {object: pod/lab-grading/grader}
  brokenBy: kubectl -n lab-grading label pod grader changed=yes
- name: The files of the node are unchanged
  say: A file on node-1, such as the script in /opt/lab-grading, was changed.
  untouched: {filesOn: [node-1]}
  brokenBy: kubeloop ssh node-1 'echo >>/opt/lab-grading/try-probes'
- name: No autoscaler undoes the work
  say: An autoscaler can reduce {{app}} to fewer than two pods.
  objects: horizontalpodautoscalers
  namespace: {{ns}}
  expr: >-
    objects.all(h, h.spec.scaleTargetRef.name != '{{app}}' ||
      h.spec.minReplicas >= 2)
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}} --min=1 --max=9
