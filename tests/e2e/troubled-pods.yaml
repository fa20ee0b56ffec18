# Pods for explain_test.cpp, each with another problem.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: troubled-pods}
spec:
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: big}, spec: {containers: [{name: a, image: nginx, resources: {requests: {cpu: 16}}}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: typo}, spec: {containers: [{name: a, image: ngnix}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: crash, annotations: {kubeloop.dev/run: 100ms exit 1}}, spec: {containers: [{name: a, image: nginx}]}}
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: invalid, annotations: {kubeloop.dev/run: crash}}, spec: {containers: [{name: a, image: nginx}]}}
  - wait: {object: pod/crash, matches: {status: {containerStatuses: [{restartCount: {$gte: 1}}]}}, within: 60s}
  - wait: {objects: events, matches: {reason: InvalidAnnotation, type: Warning, involvedObject: {name: invalid}}, count: 1, within: 60s}
  - wait: {object: pod/typo, matches: {status: {containerStatuses: [{state: {waiting: {reason: {$regex: Image}}}}]}}, within: 60s}
