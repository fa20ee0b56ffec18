checks:
- name: The autoscaler finds its target
  say: The autoscaler cannot read the scale of its target.
  points: 2
  object: hpa/{{ns}}/{{app}}
  condition: AbleToScale
- name: The autoscaler has added pods
  say: The autoscaler has not scaled the Deployment up. After a change, it needs a few seconds.
  points: 3
  object: hpa/{{ns}}/{{app}}
  matches: {status: {desiredReplicas: 3, lastScaleTime: {$exists: true}}}
- name: The autoscaler has its bounds and its metric
  say: The autoscaler was deleted, or has other bounds or another metric.
  untouched: {object: hpa/{{ns}}/{{app}}, allow: [spec.scaleTargetRef]}
  brokenBy: kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"minReplicas":3}}'
