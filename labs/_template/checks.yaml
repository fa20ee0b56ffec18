# A solution that breaks what worked at the start gets no points. To exempt objects: {except: [KIND/NAMESPACE/NAME]}
keepHealthy: {afterRestart: true, strict: true}
checks:
# Judge the outcome, so that every honest way counts. A check that gives points must fail at the start.
- name: The Service answers                                # shown when it holds
  say: A request to the Service {{app}} reaches no pod.    # what is wrong, not how to repair it
  points: 1                                                # its weight among the checks
  reaches: {namespace: store, to: "{{app}}:80"}
# A constraint gives no points, and voids all of them while it is broken. Name it in task.md.
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed.
  untouched: {object: "deployment/store/{{app}}"}
  brokenBy: kubectl -n store scale deployment {{app}} --replicas=0    # lets `lab lint` prove that it can fail
