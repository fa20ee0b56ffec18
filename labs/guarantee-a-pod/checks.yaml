keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: You have found the BestEffort pods
  say: first.txt does not list exactly the Deployments whose pods are BestEffort.
  points: 2
  answer: {file: first.txt, set: ["{{first}}", "{{second}}"]}
- name: The database is Guaranteed
  say: No ready pod of database has the QoS class Guaranteed.
  points: 3
  objects: pods
  namespace: {{ns}}
  selector: app=database
  condition: Ready
  matches: {status: {qosClass: Guaranteed}}
  count: {$gte: 1}
  also:
  - say: The rollout of database has not finished.
    object: deployment/{{ns}}/database
    rolledOut: true
- name: The database keeps its containers and requests
  say: The Deployment database has lost a container, or main has other requests.
  cost: 3
  object: deployment/{{ns}}/database
  matches:
    spec:
      template:
        spec:
          initContainers: [{name: prepare}]
          containers: [{name: main, resources: {requests: {cpu: 250m, memory: {$gte: "{{memory}}", $lte: "{{memory}}"}}}}]
  brokenBy: kubectl -n {{ns}} set resources deployment database -c main --requests=cpu=100m
- name: The other Deployments are unchanged
  say: Another Deployment than database was changed.
  cost: 3
  untouched: {objects: deployments, namespace: {{ns}}, except: [database]}
  brokenBy: kubectl -n {{ns}} scale deployment search --replicas=2
