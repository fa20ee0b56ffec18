# expect: KL202 20:47 the definition of Boat is applied only by a later step
# expect: KL203 23:81 Boat has no field "mast" in spec
# meant: masts
# expect: KL204 24:88 spec.masts of a Boat must be a whole number, here it is "2"
# meant: 2
# expect: KL206 24:98 spec.rig of a Boat is never "sloop" (it is one of Sloop, Ketch)
# meant: Sloop
# expect: KL217 25:88 the API server rejects spec.masts of a Boat: Invalid value: 9: spec.masts in body should be less than or equal to 4
# expect: KL217 26:80 the API server rejects spec of a Boat: Invalid value: a rig needs a mast
# expect: KL203 27:101 Boat has no field spec.decks[0][0].nom
# expect: KL202 28:25 Boat is not a kind of example.com/v2
# meant: example.com/v1
# expect: KL202 29:47 no kind "Baot" in example.com/v1
# meant: Boat
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: early}, spec: {masts: 1}}
  - apply: {file: custom-definition.yaml}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: good}, spec: {masts: 1, extras: {any: thing}}}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: a}, spec: {mast: 1}}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: b}, spec: {masts: "2", rig: sloop}}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: c}, spec: {masts: 9}}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: d}, spec: {masts: 0, rig: Ketch}}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: e}, spec: {masts: 1, decks: [[{nom: a}]]}}
  - apply: {apiVersion: example.com/v2, kind: Boat, metadata: {name: f}}
  - apply: {apiVersion: example.com/v1, kind: Baot, metadata: {name: g}}
  - apply: {apiVersion: example.com/v1, kind: Boat, metadata: {name: meant}, spec: {masts: 9}}
    refused: {code: 422}
