keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The canary runs the new version
  say: The Deployment {{app}}-canary has not rolled out its share of the pods with nginx:1.27.
  object: "deployment/{{ns}}/{{app}}-canary"
  rolledOut: true
  matches:
    spec:
      template:
        spec:
          containers:
            $any: {image: {$regex: '(^|^docker\.io/|library/)nginx:1\.27$'}}
            $none: {image: {$regex: 'nginx:1\.26$'}}
  expr: self.spec.replicas * 10 == {{percent}} && self.status.readyReplicas == self.spec.replicas
- name: It gets {{percent}} % of the connections
  say: The Service does not lead to 10 ready pods of which {{percent}} % are the canary's.
  points: 3
  objects: endpointslices
  namespace: "{{ns}}"
  selector: kubernetes.io/service-name={{app}}
  expr: >-
    self.endpoints.filter(e, e.conditions.ready).size() == 10 &&
    self.endpoints.filter(e, e.conditions.ready && e.targetRef.name.contains('-canary-')).size() * 10 == {{percent}}
  count: 1
- name: Only the canary's share runs the new version
  say: Of the pods behind the Service, not exactly {{percent}} % have nginx:1.27 and the others nginx:1.26.
  objects: pods
  namespace: "{{ns}}"
  selector: app={{app}},tier=web
  expr: >-
    [objects.filter(pod, !has(pod.metadata.deletionTimestamp) && pod.status.phase == 'Running')].all(pods,
      pods.filter(pod, pod.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))).size() * 10 == {{percent}} &&
      pods.filter(pod, pod.spec.containers.exists(c, c.image.endsWith('nginx:1.26'))).size() * 10 == 100 - {{percent}})
- name: Future pods of the canary get connections too
  say: There is no Deployment {{app}}-canary, or the Service would not select its next pods.
  object: "deployment/{{ns}}/{{app}}-canary"
  matches: {spec: {template: {metadata: {labels: {app: "{{app}}", tier: web}}}}}
- name: The stable version has made room
  say: The Deployment {{app}} has the wrong number of replicas, or another workload waits for room in the quota.
  compare:
    with:
      stable: {object: "deployment/{{ns}}/{{app}}"}
      sets: {objects: replicasets, namespace: "{{ns}}"}
      statefulSets: {objects: statefulsets, namespace: "{{ns}}"}
      daemonSets: {objects: daemonsets, namespace: "{{ns}}"}
      cronJobs: {objects: cronjobs, namespace: "{{ns}}"}
      jobs: {objects: jobs, namespace: "{{ns}}"}
    # A waiting pod could take the place of the next pod that is replaced.
    expr: >-
      stable.spec.replicas * 10 == 100 - {{percent}} &&
      (sets + statefulSets).map(set, set.spec.replicas).sum() <= 10 && size(daemonSets) == 0 &&
      jobs.all(job, job.status.conditions.exists(c, c.status == 'True')) && cronJobs.all(job, job.spec.suspend)
- name: Each Deployment selects only its own pods
  say: There is no Deployment {{app}}-canary, or one Deployment selects the pods of the other.
  object: "deployment/{{ns}}/{{app}}-canary"
  expr: >-
    [{'app': '{{app}}', 'tier': 'web', 'track': 'stable'}].all(stable,
      !stable.all(key, self.spec.template.metadata.labels[?key].orValue('') == stable[key]) &&
      !(self.spec.selector.?matchLabels.orValue({}).all(key, value, key in stable && stable[key] == value) &&
        self.spec.selector.?matchExpressions.orValue([]).all(e,
          (e.operator in ['In', 'Exists']) == (e.key in stable && (!has(e.values) || stable[e.key] in e.values)))))
- name: No autoscaler changes the shares
  say: A HorizontalPodAutoscaler can change the share of the canary, or the number of pods.
  objects: horizontalpodautoscalers
  namespace: "{{ns}}"
  expr: >-
    objects.map(h, h.spec).all(spec, !(spec.scaleTargetRef.name in ['{{app}}', '{{app}}-canary']) ||
      spec.minReplicas == spec.maxReplicas &&
      spec.maxReplicas * 10 == (spec.scaleTargetRef.name == '{{app}}' ? 100 - {{percent}} : {{percent}}))
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}}-canary --min=1 --max=10
- name: The canary serves its page
  say: No request to the Service {{app}} gets a page from the new version.
  exec-in:
    namespace: "{{ns}}"
    selector: app={{app}},tier=web,track=stable
    command:
    - sh
    - -c
    - |
      for i in $(seq 200); do
        head=$(curl -fsI -m 2 {{app}}) || exit 1
        case $head in *nginx/1.27*) exit 0 ;; esac
      done
      exit 1
- name: The Service answers
  say: Connections to the Service {{app}} fail.
  reaches: {namespace: "{{ns}}", to: "{{app}}:80"}
  brokenBy: >-
    kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
- name: Every client can still connect
  say: A NetworkPolicy keeps some clients from a pod of the Service {{app}}.
  compare:
    with:
      pods: {objects: pods, namespace: "{{ns}}", selector: "app={{app}},tier=web"}
      policies: {objects: networkpolicies, namespace: "{{ns}}"}
    # `specs` are the policies that select a pod. The previous constraint tries the port.
    expr: >-
      pods.map(pod, pod.metadata.labels).all(labels,
        [policies.map(p, p.spec).filter(spec, 'Ingress' in spec.policyTypes &&
          spec.podSelector.?matchLabels.orValue({}).all(key, value, key in labels && labels[key] == value) &&
          spec.podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) ==
            (e.key in labels && (!has(e.values) || labels[e.key] in e.values))))
        ].all(specs, size(specs) == 0 || specs.exists(spec, spec.?ingress.orValue([]).exists(rule, !has(rule.from)))))
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"},
      "spec": {"podSelector": {}}}' | kubectl -n {{ns}} create -f -
- name: Enough pods served
  say: At one moment, fewer than 5 pods served.
  history: {always: {noDowntime: {service: "{{ns}}/{{app}}", minReady: 5}}}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=0
- name: The Service is unchanged
  say: The Service was changed or deleted, at least for a moment.
  untouched: {object: "service/{{ns}}/{{app}}", always: true}
  brokenBy: kubectl -n {{ns}} set selector service {{app}} tier=web
- name: The quota is unchanged
  say: The quota was changed or deleted, at least for a moment.
  untouched: {object: "resourcequota/{{ns}}/pods", always: true}
  brokenBy: kubectl -n {{ns}} delete quota pods
- name: The stable version is unchanged
  say: More than the replicas of the Deployment {{app}} was changed.
  untouched: {object: "deployment/{{ns}}/{{app}}", allow: [spec.replicas]}
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} web=nginx:1.27
- name: The next pod becomes ready without help
  say: A probe asks for a file that neither the image nor the pod template provides.
  objects: deployments
  namespace: "{{ns}}"
  # The quota leaves no room to try a pod.
  expr: >-
    self.spec.template.spec.containers.exists(c,
      !c.exists(key, key in ['command', 'args', 'lifecycle', 'volumeMounts']) &&
      c.exists(key, probe, key.endsWith('Probe') && (
        !probe.?httpGet.?path.orValue('/').matches('^/?((index|50x)[.]html)?([?].*)?$') ||
        probe.?exec.?command.orValue([]).join(' ').matches('(cat|ls|stat|-[efs]) /(tmp/.|ready|health)'))))
  count: 0
  brokenBy: |
    kubectl -n {{ns}} get deployment {{app}}-canary -o json |
      jq '.spec.template.spec.containers[0].readinessProbe = {httpGet: {path: "/ready", port: 80}} |
        del(.metadata.resourceVersion)' | kubectl replace -f -
