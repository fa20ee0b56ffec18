keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: The pods have the sidecar
  say: The Deployment has no container shipper with the image busybox:1.36.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    (self.spec.template.spec.containers + self.spec.template.spec.?initContainers.orValue([]))
    .exists(c, c.name == 'shipper' && c.image.endsWith('busybox:1.36'))
- name: The sidecar prints the log
  say: The log of the container shipper does not show the lines that main keeps writing.
  points: 3
  logs: {selector: app={{app}}, namespace: {{ns}}, container: shipper, matches: "order ([3-9]|[0-9][0-9]+) accepted"}
  also:
  - say: The pods of the Deployment are not all up to date and ready.
    object: deployment/{{ns}}/{{app}}
    rolledOut: true
  - say: The container shipper has stopped printing, although main keeps writing.
    onNode:
      node: node-1
      run: |
        shipper=$(crictl ps -q --name '^shipper$' --namespace {{ns}} | head -n 1)
        newest() { crictl logs --tail 50 "$shipper" 2>&1 | grep -o 'order [0-9]*' | tail -n 1; }
        before=$(newest)
        for _ in $(seq 30); do sleep 0.2; [ "$(newest)" = "$before" ] || exit 0; done
        exit 1
  - say: The container shipper ends, and does not follow the file.
    objects: pods
    namespace: {{ns}}
    selector: app={{app}}
    matches: {status: {containerStatuses: [{name: shipper, lastState: {terminated: {exitCode: 0}}}]}}
    count: 0
- name: The application is unchanged
  say: The container main has another image or command.
  compare:
    with:
      now: {object: "deployment/{{ns}}/{{app}}"}
      before: {object: "deployment/{{ns}}/{{app}}", atStart: true}
    expr: >-
      now.spec.template.spec.containers.exists(c, c.name == 'main' &&
      c.image == before.spec.template.spec.containers[0].image &&
      c.command == before.spec.template.spec.containers[0].command)
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} main=busybox:1.37
