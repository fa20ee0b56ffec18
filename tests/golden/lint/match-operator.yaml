# expect: KL100 7:37 "count" unknown operator "$gt3" (known: $all, $allowsNode, $any, $exists, $gt, $gte, $in, $lt, $lte, $ne, $none, $refusesNode, $regex, $schedule, $size)
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - assert: {objects: nodes, count: {$gt3: 1}}
