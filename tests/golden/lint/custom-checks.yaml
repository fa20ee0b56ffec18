# expect: KL202 21:23 there is no kind "baots"
# meant: boats
# expect: KL202 22:23 there is no kind "boats.example.org"
# meant: boats.example.com
# expect: KL207 23:47 Boat has no field "mast" in spec
# meant: masts
# expect: KL207 24:36 Boat has no field "mast" in spec
# meant: masts
# expect: KL106 25:38 there is no column "MAST"
# meant: MASTS
# expect: KL209 26:41 a Boat has no conditions
# meant: use "matches" instead
# expect: KL218 27:21 a Boat cannot be scaled
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - never: {objects: bt, count: 9}
  - apply: {file: custom-definition.yaml}
  - assert: {objects: baots, count: 0}
  - assert: {objects: boats.example.org, count: 0}
  - assert: {objects: boats, matches: {spec: {mast: 1}}, count: 0}
  - assert: {objects: boats, expr: self.spec.mast == 1 && self.spec.extras.any.thing, count: 0}
  - assert: {objects: boats, shows: {MAST: 1}, count: 0}
  - assert: {objects: boats, condition: Ready, count: 0}
  - scale: {object: boat/anna, replicas: 2}
