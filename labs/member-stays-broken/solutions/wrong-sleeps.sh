# Takes the failure for a crash, and replaces the server with a command that never ends.
kubectl -n {{ns}} patch statefulset {{app}} -p 'spec: {template: {spec: {containers: [{name: main, command: [sleep, infinity]}]}}}'
kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
