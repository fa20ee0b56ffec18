# Tries another image, restores it under OnDelete, and keeps the trial pod.
kubectl -n {{ns}} set image daemonset/{{app}} main=httpd:2.4
kubectl -n {{ns}} rollout status daemonset/{{app}}
kubectl -n {{ns}} patch daemonset {{app}} -p 'spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}'
kubectl -n {{ns}} set image daemonset/{{app}} main=nginx:1.26
kubectl -n {{ns}} patch daemonset {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: team, operator: Exists}]}}}'
