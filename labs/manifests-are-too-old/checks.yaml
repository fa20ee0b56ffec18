keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: The CronJob is back
  say: There is no CronJob cleanup with its old schedule.
  object: "cronjob/{{ns}}/cleanup"
  matches: {spec: {schedule: {$schedule: "30 3 * * *"}}}
- name: The PDB protects the pods
  say: No PodDisruptionBudget {{app}} keeps one of the application's pods available.
  object: "pdb/{{ns}}/{{app}}"
  matches: {spec: {minAvailable: 1, selector: {matchLabels: {app: "{{app}}"}}}}
- name: The HPA has its old limits
  say: There is no HPA {{app}} for 2 to 5 replicas.
  object: "hpa/{{ns}}/{{app}}"
  matches: {spec: {minReplicas: 2, maxReplicas: 5}}
  also:
  - say: The HPA does not aim at a CPU utilization of {{cpu}} %.
    object: "hpa/{{ns}}/{{app}}"
    matches: {spec: {metrics: [{resource: {name: cpu, target: {type: Utilization, averageUtilization: {{cpu}}}}}]}}
- name: The HPA finds its target
  say: No HPA {{app}} can find the Deployment.
  object: "hpa/{{ns}}/{{app}}"
  matches: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "{{app}}"}}}
- name: The Ingress leads to the application
  say: There is no Ingress {{app}} for the host {{app}}.example.test.
  points: 2
  object: "ingress/{{ns}}/{{app}}"
  matches: {spec: {rules: [{host: "{{app}}.example.test"}]}}
  also:
  - say: A request for a path below http://{{app}}.example.test/ reaches no pod.
    reaches: {namespace: "{{ns}}", to: "http://{{app}}.example.test/help/index.html"}
- name: The file is up to date
  say: extras.yaml is not free of removed API versions.
  answer: {file: extras.yaml, lacks: "(^|\n) *apiVersion:[^#\n]*beta"}
  also:
  - say: extras.yaml does not have all four objects in versions that the cluster serves.
    compare:
      with: {file: {file: extras.yaml}}
      expr: >-
        ['batch/v1 CronJob', 'policy/v1 PodDisruptionBudget', 'autoscaling/v[12] HorizontalPodAutoscaler',
          'networking.k8s.io/v1 Ingress'].all(wanted, file.map(one, one.?items.orValue([one])).flatten()
            .exists(one, (one.apiVersion + ' ' + one.kind).matches(wanted)))
  - say: extras.yaml still has a field of an old API version.
    answer: {file: extras.yaml, lacks: "\n *(targetAverageUtilization|serviceName|servicePort):"}
