keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The affected images are known
  say: affected.txt does not list exactly the images that were running with a vulnerable version.
  points: 2
  answer: {file: affected.txt, set: ["acme/proxy:1.4", "acme/orders:2.1"]}
- name: The first affected image is replaced
  say: A Deployment still has a vulnerable image, has one without an SBOM, or has not finished its rollout.
  points: 2
  object: "deployment/{{ns}}/shop"
  rolledOut: true
  matches: {spec: {template: {spec: {containers: [{name: proxy, image: {$regex: '^(docker\.io/)?acme/proxy:1\.6$'}}]}}}}
- name: The second affected image is replaced
  say: Another Deployment still has a vulnerable image, has one without an SBOM, or has not finished its rollout.
  points: 2
  object: "deployment/{{ns}}/orders"
  rolledOut: true
  matches: {spec: {template: {spec: {containers: [{image: {$regex: '^(docker\.io/)?acme/orders:2\.2$'}}]}}}}
- name: No vulnerable image runs
  say: A pod still runs a vulnerable image, or a workload's pod has an image that its Deployment should not have.
  objects: pods
  namespace: "*"
  expr: >-
    !has(self.metadata.deletionTimestamp) && self.status.phase in ['Pending', 'Running'] &&
    ((self.spec.containers + self.status.?ephemeralContainerStatuses.orValue([]).filter(c, !has(c.state.terminated)))
      .exists(c, c.image.matches('acme/(proxy:1[.][45]|orders:2[.][13])$')) ||
      self.metadata['namespace'] == '{{ns}}' &&
      self.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind != 'Job') && self.spec.containers.exists(c,
        !c.image.matches('^(docker.io/)?acme/(shop:3.0|mailer:5.2|proxy:1.6|orders:2.2)$')))
  count: 0
- name: Nothing else in shop has changed
  say: The Deployment shop was deleted, or changed in more than an affected image.
  untouched: {object: "deployment/{{ns}}/shop", allow: [spec.template.spec.containers.1.image]}
  brokenBy: kubectl -n {{ns}} set image deployment/shop app=acme/shop:3.1
- name: Nothing else in orders has changed
  say: The Deployment orders was deleted, or changed in more than an affected image.
  untouched: {object: "deployment/{{ns}}/orders", allow: [spec.template.spec.containers.0.image]}
  brokenBy: kubectl -n {{ns}} scale deployment orders --replicas=2
- name: The other Deployments are unchanged
  say: A Deployment without an affected image was changed, deleted or added.
  untouched: {objects: deployments, namespace: "*", except: [shop, orders], additions: false}
  brokenBy: kubectl -n {{ns}} set image deployment/mailer app=acme/mailer:5.3
- name: The pods keep their other images
  say: An image that is not affected was changed in a pod.
  objects: pods
  namespace: "{{ns}}"
  expr: >-
    has(self.metadata.ownerReferences) && !has(self.metadata.deletionTimestamp) &&
    self.metadata.?labels.?app.orValue('') in ['shop', 'mailer'] &&
    !(self.spec.containers[0].image in ['acme/shop:3.0', 'acme/mailer:5.2'])
  count: 0
  brokenBy: kubectl -n {{ns}} set image pods -l app=mailer app=acme/mailer:5.3
- name: No Deployment was added
  say: There is a new Deployment.
  untouched: {objects: deployments, namespace: "*", allow: [metadata, spec], additions: false}
  brokenBy: kubectl create deployment orders --image=acme/orders:2.2
- name: The Services are unchanged
  say: A Service was changed, added or deleted.
  untouched: {objects: services, namespace: "*", additions: false}
  brokenBy: kubectl -n {{ns}} expose deployment shop --port=80
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl label nodes --all patched=yes
- name: The namespaces are unchanged
  say: A namespace was changed, added or deleted.
  untouched: {objects: namespaces, additions: false}
  brokenBy: kubectl label namespace {{ns}} patched=yes
- name: Nothing else was added
  say: There is a new workload or policy, or the namespace {{ns}} has a new ConfigMap or Secret.
  compare:
    with:
      daemonSets: {objects: daemonsets, namespace: "*"}
      statefulSets: {objects: statefulsets, namespace: "*"}
      cronJobs: {objects: cronjobs, namespace: "*"}
      autoscalers: {objects: horizontalpodautoscalers, namespace: "*"}
      policies: {objects: networkpolicies, namespace: "*"}
      budgets: {objects: poddisruptionbudgets, namespace: "*"}
      configMaps: {objects: configmaps, namespace: "{{ns}}", except: [kube-root-ca.crt]}
      secrets: {objects: secrets, namespace: "{{ns}}"}
    expr: size(daemonSets + statefulSets + cronJobs + autoscalers + policies + budgets + configMaps + secrets) == 0
  brokenBy: kubectl -n {{ns}} create configmap affected --from-file=affected.txt
- name: The RoleBindings are unchanged
  say: A RoleBinding was changed, added or deleted.
  untouched: {objects: rolebindings, namespace: "*", additions: false}
  brokenBy: kubectl create rolebinding scanner --clusterrole=view --user=scanner
- name: The ClusterRoleBindings are unchanged
  say: A ClusterRoleBinding was changed, added or deleted.
  untouched: {objects: clusterrolebindings, additions: false}
  brokenBy: kubectl create clusterrolebinding scanner --clusterrole=view --user=scanner
