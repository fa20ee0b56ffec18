apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubectl-script
  description: A script creates, changes, waits for and deletes objects with kubectl.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: scripts}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{kind: ServiceAccount, namespace: default, name: default}]
      - apiVersion: v1
        kind: Pod
        metadata: {name: script}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "dtzar/helm-kubectl"
            command: [bash, -c]
            args:
            - |
              set -e
              note() { kubectl create configmap note "$@" --dry-run=client -o yaml | kubectl apply -f -; }
              note --from-literal=a=1 --from-literal=b=2; note --from-literal=a=1; note --from-literal=a=1
              kubectl get cm note -o jsonpath='{.data}{"\n"}'
              kubectl label cm/note tier=web
              kubectl patch cm note --type=json -p '[{"op": "add", "path": "/data/c", "value": "3"}]'
              kubectl get cm -l tier=web -o custom-columns=NAME:.metadata.name,C:.data.c,D:.data.d
              web() { kubectl create deployment web "$@" --dry-run=client -o json | kubectl apply -f -; }
              web --image=nginx:1.27 --image=redis:7; web --image=nginx:1.27
              kubectl scale deploy web --replicas=2
              kubectl set image deploy/web nginx=nginx:1.26
              kubectl rollout status deploy/web | tail -1
              kubectl get deploy -o jsonpath='{range .items[*]}{.spec.template.spec.containers[*].image} {.status.readyReplicas}{"\n"}{end}'
              kubectl create job once --image=busybox:1.36 -- sh -c 'sleep 5; echo done'
              kubectl wait --for=condition=complete job/once
              kubectl logs job/once
              kubectl wait --for=condition=failed job/once --timeout=3s || echo $?
              kubectl delete deploy/web cm/note --cascade=foreground
              kubectl get pods -l app=web
  - wait: {object: pod/default/script, shows: {STATUS: Completed}, within: 5m}
  - assert:
      logs:
        pod: script
        equals: |-
          configmap/note created
          configmap/note configured
          configmap/note unchanged
          {"a":"1"}
          configmap/note labeled
          configmap/note patched
          NAME   C     D
          note   3     <none>
          deployment.apps/web created
          deployment.apps/web configured
          deployment.apps/web scaled
          deployment.apps/web image updated
          deployment "web" successfully rolled out
          nginx:1.26 2
          job.batch/once created
          job.batch/once condition met
          done
          error: timed out waiting for the condition on jobs/once
          1
          deployment.apps "web" deleted from default namespace
          configmap "note" deleted from default namespace
          No resources found in default namespace.
