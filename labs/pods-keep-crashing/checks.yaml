keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The pod of web stays up
  say: The Deployment web does not have one pod that is ready and stays up.
  object: deployment/{{ns}}/web
  matches:
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  # The container must start nginx itself. One that only waits beside nginx ends when its time is up.
  expr: >-
    self.spec.template.spec.containers.all(c, [(c.?command.orValue([]) + c.?args.orValue([])).join(' ')].all(line,
      (line == '' || line.replace('nginx -t', '').contains('nginx')) &&
      (!line.matches(r'\b(sleep|timeout) +[0-9]') || !line.contains('timeout') &&
        (line.matches(r'\b(while|wait)\b') || line.matches('daemon +off') && !line.matches('[^&>]&[^&>]')))))
- name: The pod of {{app}} stays up
  say: The Deployment {{app}} does not have one pod that stays up within the allowed limits.
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      template:
        spec:
          containers:
          - resources:
              limits: {memory: {$gte: {{need}}Mi, $lte: 512Mi}, cpu: {$ne: {$gt: 1}}}
              requests: {$ne: {cpu: {$gt: 1}}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
- name: The rest of web is unchanged
  say: The Deployment web was deleted, or changed in a setting that did not cause its crash.
  untouched:
    object: deployment/{{ns}}/web
    allow:
    - spec.template.spec.containers.0.command
    - spec.template.spec.containers.0.args
  brokenBy: kubectl -n {{ns}} patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
- name: The rest of {{app}} is unchanged
  say: The Deployment {{app}} was deleted, or changed in a setting that did not cause its crash.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow:
    - spec.template.spec.containers.0.resources
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} app=nginx:1.27
- name: The pods keep their images
  say: A pod of a Deployment has another image.
  objects: pods
  namespace: {{ns}}
  expr: >-
    has(self.metadata.ownerReferences) && !has(self.metadata.deletionTimestamp) &&
    self.metadata.?labels.?app.orValue('') in ['web', '{{app}}'] &&
    self.spec.containers[0].image != (self.metadata.labels.app == 'web' ? 'nginx:1.27' : 'acme/{{app}}:1.8')
  count: 0
  brokenBy: kubectl -n {{ns}} set image pods -l app=web web=nginx:1.26
- name: No pod gets too much
  say: A pod of {{app}} has more than 1 CPU or 512Mi.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  matches:
    metadata: {deletionTimestamp: null}
    spec:
      containers:
      - resources: {$in: [{limits: {memory: {$gt: 512Mi}}}, {limits: {cpu: {$gt: 1}}}, {requests: {cpu: {$gt: 1}}}]}
  count: 0
  brokenBy: kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=1Gi
- name: There is no new Deployment
  say: A Deployment was added or deleted.
  untouched: {objects: deployments, namespace: "*", allow: [spec, metadata.labels], additions: false}
  brokenBy: kubectl -n {{ns}} create deployment copy --image=nginx:1.27
- name: There is no LimitRange
  say: A LimitRange changes the settings of new pods.
  untouched: {objects: limitranges, namespace: "*", additions: false}
  brokenBy: |
    echo '{"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "more"}}' | kubectl -n {{ns}} create -f -
- name: The node is unchanged
  say: A Node was changed, added or deleted.
  untouched: {objects: nodes, additions: false}
  brokenBy: kubectl label node node-1 memory=more
- name: The files of the node are unchanged
  say: A setting or program on the node was changed.
  untouched: {filesOn: [node-1]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--fail-swap-on=false > /etc/default/kubelet'
