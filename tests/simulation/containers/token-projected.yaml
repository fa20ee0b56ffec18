apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: token-projected
  description: A projected token names its audience and its account.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: builder}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          serviceAccountName: builder
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["echo \"$(cut -d. -f2 /tokens/vault | tr '_-' '/+')==\" | base64 -d 2>/dev/null; echo"]
            volumeMounts: [{name: tokens, mountPath: /tokens}]
          volumes:
          - {name: tokens, projected: {sources: [{serviceAccountToken: {path: vault, audience: vault, expirationSeconds: 3600}}]}}
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, contains: ['"aud":["vault"]', "system:serviceaccount:default:builder"]}}
