# expect: KL112 12:41 the expression does not compile: Syntax error: token recognition error at: '= ' (at its character 20)
# expect: KL112 13:41 the expression must be true or false, but its type is int
# expect: KL112 14:36 the expression does not compile: undeclared reference to 'self' (in container '') (at its character 1); without "count", the only variable is the list "objects"
# expect: KL107 15:48 without "count", "expr" is about all objects, and cannot be combined with condition, matches or shows
# expect: KL207 16:41 Node has no field "unschedulabel" in spec
# meant: unschedulable
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - assert: {object: node/node-1, expr: "self.metadata.name = 'a'"}
  - assert: {object: node/node-1, expr: size(self.metadata.name)}
  - assert: {objects: nodes, expr: self.spec.unschedulable}
  - assert: {objects: nodes, condition: Ready, expr: size(objects) == 3}
  - assert: {object: node/node-1, expr: has(self.spec.unschedulabel)}
