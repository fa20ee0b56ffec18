# why: one run shows them all
# expect: KL108 17:5 unknown step "slep"
# meant: sleep
# expect: KL104 18:12 sleep must be a duration like 500ms, 10s or 1m30s, it is 10
# meant: 10s
# expect: KL101 19:33 unknown key "conditon" in a wait step
# meant: condition
# expect: KL104 19:58 "within" must be a duration like 500ms, 10s or 1m30s, it is 5
# meant: 5s
# expect: KL108 20:5 unknown step "boil"
# meant: the steps are always, apply, assert, barrier, component, create, delete, diagnose, drain, eventually, exec, exec-in, explain, fault, heal, jobs, kubectl, load, never, node, patch, program, scale, scheduling-rules, sleep, sustained, undo, wait
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - slep: 10s
  - sleep: 10
  - wait: {object: node/node-1, conditon: Ready, within: 5}
  - boil: egg
