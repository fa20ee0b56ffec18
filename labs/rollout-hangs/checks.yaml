keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The rollout is complete
  say: The Deployment {{app}} does not yet run two ready pods of version {{major}}.1 and no others.
  points: 3
  object: deployment/{{ns}}/{{app}}
  matches:
    spec: {replicas: 2}
    status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}
- name: No other pod is left
  say: Not exactly two pods run the application or are behind its Service, or one is not of version {{major}}.1.
  objects: pods
  namespace: "*"
  expr: >-
    objects.filter(pod, !has(pod.metadata.deletionTimestamp) &&
      (pod.spec.containers.exists(c, c.image.contains('acme/{{app}}:')) ||
        !(pod.status.phase in ['Succeeded', 'Failed']) &&
        pod.metadata.namespace == '{{ns}}' && pod.metadata.?labels.?app.orValue('') == '{{app}}'))
      .map(pod, pod.spec.containers[0].image) == ['acme/{{app}}:{{major}}.1', 'acme/{{app}}:{{major}}.1']
- name: The next rollout can finish
  say: The next rollout would hang again, or would stop both pods at once.
  points: 2
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      paused: {$ne: true}
      strategy:
        rollingUpdate:
          $in:    # each of these lets exactly one of two pods be unavailable
          - {maxUnavailable: 1}
          - {maxUnavailable: {$regex: "^[5-9][0-9]%$"}}
          - {maxSurge: {$in: [0, "0%"]}, maxUnavailable: {$regex: "^[0-9]{1,2}%$"}}
- name: The pod template is unchanged
  say: The Deployment was deleted, or changed in more than how it rolls out.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow:
    - metadata.labels
    - spec.strategy
    - spec.replicas
    - spec.paused
    - spec.progressDeadlineSeconds
    - spec.minReadySeconds
    - spec.revisionHistoryLimit
  brokenBy: kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=100m
- name: No other pod template was rolled out
  say: The pod template was changed, at least for a moment.
  history:
    always:
      objects: replicasets
      namespace: {{ns}}
      # Each template adds a ReplicaSet next to the previous one, and a rollback gives an old one a new revision.
      expr: >-
        [objects.filter(set, set.metadata.name.matches('^{{app}}-[a-z0-9]+$'))].all(own,
          own.all(set, size(set.spec.template.metadata.labels) == 2 &&
            !('deployment.kubernetes.io/revision-history' in set.metadata.?annotations.orValue({}))) &&
          size(own.map(set, '%s'.format([set.spec.template.spec]).replace(':{{major}}.0', ':{{major}}.1'))
            .distinct()) <= 1)
  brokenBy: kubectl -n {{ns}} rollout undo deployment {{app}}
- name: The Service is unchanged
  say: The Service {{app}} was changed or deleted, at least for a moment.
  untouched: {object: service/{{ns}}/{{app}}, allow: [metadata.labels], always: true}
  brokenBy: kubectl -n {{ns}} set selector service {{app}} app=other
- name: The Service was never down
  say: For a moment, the Service {{app}} had no ready pod.
  history: {always: {noDowntime: {service: {{ns}}/{{app}}}}}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=0
- name: There are no more nodes
  say: A node was added or enlarged.
  objects: nodes
  expr: size(objects) == 1 && objects[0].status.capacity.cpu == '2'
  brokenBy: |
    echo '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "extra"}}' | kubectl create -f -
- name: The files of the node are unchanged
  say: A setting or program on the node was changed.
  untouched: {filesOn: [worker-1]}
  brokenBy: kubeloop ssh worker-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=200 > /etc/default/kubelet'
- name: There is no autoscaler
  say: A HorizontalPodAutoscaler can change the number of pods.
  untouched: {objects: hpa, namespace: {{ns}}, additions: false}
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}} --min=2 --max=3
- name: No other pod takes the room
  say: Other pods or CronJobs request so much CPU that they could take the place of a replica in the next rollout.
  compare:
    with: {pods: {objects: pods, namespace: "*"}, cronJobs: {objects: cronjobs, namespace: "*"}}
    # Two replicas leave 400m of the node's two CPUs.
    expr: >-
      (pods.filter(pod, !has(pod.metadata.deletionTimestamp) && !(pod.status.phase in ['Succeeded', 'Failed']) &&
          !pod.spec.containers[0].image.contains('acme/{{app}}:')) +
        cronJobs.map(job, !job.spec.suspend, job.spec.jobTemplate.spec.template))
        .map(pod, (has(pod.spec.resources) ? [pod.spec] : pod.spec.containers).map(part,
          int(quantity(part.?resources.?requests.?cpu.orValue('0')).asApproximateFloat() * 1000.0))).flatten().sum()
        <= 400
  brokenBy: |
    kubectl -n default create deployment trial --image=nginx:1.27
    kubectl -n default set resources deployment trial --requests=cpu=800m
