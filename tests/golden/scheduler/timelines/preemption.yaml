# What the scheduler does after it has chosen victims. tests/scheduler/timelines_test.cpp explains the steps.
parts:
- &half [{name: c, image: i, resources: {requests: {cpu: "2"}}}]
- &whole [{name: c, image: i, resources: {requests: {cpu: "4"}}}]
- &victim {create: {pods/a: {spec: {containers: *half}}}}
- &preemptor {create: {pods/p: {spec: {priorityClassName: middle, containers: *whole}}}}
- &latecomer {create: {pods/late: {spec: {containers: *half}}}}
timelines:
  the victim is told why, and the room is kept for the preemptor, also over a restart:
  - *victim
  - *preemptor
  - has: {pods/p: '"nominatedNodeName":"n1"', pods/a: deletionTimestamp, events: Preempted by pod}
  - has: {pods/a: "default-scheduler: preempting to accommodate a higher priority pod", events: '"related"'}
  - *latecomer
  - restart: {scheduler: {}}
  - has: {pods/p: not eligible due to a terminating pod}
  - delete: {pods/a: 0}
  - bound: {pods/p: n1, pods/late: ""}
  the room is free again when the preemptor is deleted:
    [*victim, *preemptor, *latecomer, bound: {pods/late: ""}, delete: {pods/p: 0}, bound: {pods/late: n1}]
  the room is free again when the preemptor goes elsewhere:
    [*victim, *preemptor, *latecomer, create: {nodes/n2: {}}, bound: {pods/p: n2, pods/late: n1}]
  a more important pod takes the nomination, and the first one preempts elsewhere:
  - *victim
  - create: {nodes/n2: {}, pods/b: &on-n2 {spec: {nodeName: n2, containers: *half}}, pods/c: *on-n2}
  - *preemptor
  - lacks: {pods/b: deletionTimestamp}
  - create: {pods/q: {spec: {priorityClassName: high, containers: *whole}}}
  - has: {pods/q: '"nominatedNodeName":"n1"', pods/p: '"nominatedNodeName":"n2"', pods/b: deletionTimestamp, pods/c: deletionTimestamp}
  the nominated node is deleted:
  - *victim
  - create: {nodes/n2: {}, pods/b: *on-n2, pods/c: *on-n2}
  - *preemptor
  - delete: {nodes/n1: 0}
  - has: {pods/p: '"nominatedNodeName":"n2"'}
  a budget turns the choice to another node:
  - create: {pods/a: {metadata: {labels: {app: db}}, spec: {containers: *half}}}
  - create: {nodes/n2: {}, pods/b: *on-n2, pods/c: *on-n2, poddisruptionbudgets/db: {spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}}}
  - *preemptor
  - has: {pods/p: '"nominatedNodeName":"n2"'}
  - lacks: {pods/a: deletionTimestamp}
