apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: release-is-stuck
  description: Three releases of Helm, of which two were interrupted.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: tools}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: pipeline}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: default, namespace: tools}]
  - sleep: 10s
  # Helm keeps each revision as JSON, in base64, in a Secret. This pod writes them, and applies their objects.
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: pipeline, namespace: tools}
      spec:
        restartPolicy: Never
        containers:
        - name: main
          image: bitnami/kubectl:1.34
          command:
          - bash
          - -ec
          - |
            revision() {
              local namespace=$1 name=$2 number=$3 tag=$4 status=$5 description=$6
              manifest="apiVersion: apps/v1
            kind: Deployment
            metadata: {name: $name, labels: {app.kubernetes.io/version: '$tag'}}
            spec:
              replicas: 2
              selector: {matchLabels: {app: $name}}
              template:
                metadata: {labels: {app: $name}}
                spec: {containers: [{name: web, image: 'nginx:$tag'}]}"
              # A server-side apply gives the object managedFields, which show who changes it later.
              echo "$manifest" | kubectl -n $namespace apply --server-side --field-manager=helm -f -
              kubectl -n $namespace label --overwrite deployment $name app.kubernetes.io/managed-by=Helm
              kubectl -n $namespace annotate --overwrite deployment $name \
                meta.helm.sh/release-name=$name meta.helm.sh/release-namespace=$namespace
              now=$(date -u +%Y-%m-%dT%H:%M:%SZ)
              record=$(base64 -w 0 <<END
            {"name": "$name", "namespace": "$namespace", "version": $number,
             "info": {"status": "$status", "description": "$description",
                      "first_deployed": "$now", "last_deployed": "$now"},
             "chart": {"metadata": {"apiVersion": "v2", "name": "website", "version": "1.1.0"}},
             "config": {"image": {"tag": "$tag"}}, "manifest": "${manifest//$'\n'/\\n}"}
            END
              )
              kubectl -n $namespace create -f - <<END
            apiVersion: v1
            kind: Secret
            type: helm.sh/release.v1
            metadata:
              name: sh.helm.release.v1.$name.v$number
              labels: {owner: helm, name: $name, status: $status, version: "$number"}
            stringData: {release: $record}
            END
              sleep 60
            }
            revision tools wiki 1 1.27 deployed 'Install complete'
            revision {{ns}} {{app}} 1 1.25 superseded 'Install complete'
            revision {{ns}} {{app}} 2 1.26 superseded 'Upgrade complete'
            revision {{ns}} {{app}} 3 1.72 deployed 'Upgrade complete'
            revision {{ns}} {{app}} 4 1.82 pending-upgrade 'Preparing upgrade'
            revision tools {{other}} 1 1.27 pending-install 'Initial install underway'
  - wait: {object: pod/tools/pipeline, matches: {status: {phase: Succeeded}}, within: 10m}
  - delete: {object: pod/tools/pipeline}
  - delete: {object: clusterrolebinding/pipeline}
  - sleep: 10m
  - assert: {objects: secrets, namespace: "*", selector: owner=helm, count: 6}
  - assert: {objects: pods, namespace: "{{ns}}", condition: Ready, count: 2}
