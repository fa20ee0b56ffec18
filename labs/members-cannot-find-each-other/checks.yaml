keepHealthy: {afterRestart: true}
checks:
- name: A member reaches the other by name
  say: A request from {{app}}-0 to {{app}}-1.{{peers}} does not arrive.
  reaches: {namespace: {{ns}}, pod: {{app}}-0, to: "{{app}}-1.{{peers}}:80"}
- name: It works in the other direction too
  say: A request from {{app}}-1 to {{app}}-0.{{peers}} does not arrive.
  reaches: {namespace: {{ns}}, pod: {{app}}-1, to: "{{app}}-0.{{peers}}:80"}
- name: A lookup returns all members
  say: A lookup of {{peers}} would not return all members while some are starting.
  object: service/{{ns}}/{{peers}}
  matches: {spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: {{app}}}}}
  expr: size(self.spec.selector) == 1    # each further label leaves members out, now or after an update
- name: The StatefulSet is unchanged
  say: The StatefulSet {{app}} was changed.
  untouched: {object: statefulset/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} scale statefulset {{app}} --replicas=3
- name: The clients' Service is unchanged
  say: The Service {{app}} was changed or deleted.
  untouched: {object: service/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch service {{app}} -p '{"spec":{"publishNotReadyAddresses":true}}'
- name: Clients still reach the members
  say: Pods of other namespaces no longer reach the Service {{app}}.
  reaches: {namespace: default, to: "{{app}}.{{ns}}:80"}
  brokenBy: kubectl -n {{ns}} delete service {{app}}
