# Strategic merge patch: what comes of `current` under `patch` for an object of kind `type`; or the error. The rules are those of
# apimachinery's strategicpatch. A list that merges puts elements of the patch before live elements that it cannot place between others.
cases:
- name: maps merge recursively
  type: Pod
  current: {metadata: {name: a, labels: {x: "1"}}, spec: {nodeName: n}}
  patch: {metadata: {labels: {y: "2"}}}
  expected: {metadata: {name: a, labels: {x: "1", y: "2"}}, spec: {nodeName: n}}
- name: scalars replace
  type: Pod
  current: {spec: {nodeName: n, hostNetwork: false}}
  patch: {spec: {hostNetwork: true}}
  expected: {spec: {nodeName: n, hostNetwork: true}}
- name: null deletes a key
  type: Pod
  current: {metadata: {labels: {x: "1", y: "2"}}}
  patch: {metadata: {labels: {x: null}}}
  expected: {metadata: {labels: {y: "2"}}}
- name: null for what is not there changes nothing
  type: Pod
  current: {spec: {nodeName: n}}
  patch: {spec: {hostNetwork: null}, status: null}
  expected: {spec: {nodeName: n}}
- name: null deletes a whole list
  type: Pod
  current: {spec: {containers: [{name: a}], nodeName: n}}
  patch: {spec: {containers: null}}
  expected: {spec: {nodeName: n}}
- name: nulls in what is new are left out
  type: Pod
  current: {metadata: {name: a}}
  patch: {spec: {nodeName: n, hostNetwork: null, securityContext: {runAsUser: null}}}
  expected: {metadata: {name: a}, spec: {nodeName: n, securityContext: {}}}
- name: an empty patch changes nothing
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {}
  expected: {spec: {containers: [{name: a}]}}
- name: a value of another type replaces
  type: Pod
  current: {spec: {nodeName: n}}
  patch: {spec: {nodeName: {odd: true}}}
  expected: {spec: {nodeName: {odd: true}}}
- name: elements merge by their key
  type: Pod
  current: {spec: {containers: [{name: a, image: x, command: [run]}, {name: b, image: y}]}}
  patch: {spec: {containers: [{name: a, image: z}]}}
  expected: {spec: {containers: [{name: a, image: z, command: [run]}, {name: b, image: y}]}}
- name: new elements come before those that stay
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}]}}
  patch: {spec: {containers: [{name: c, image: z}]}}
  expected: {spec: {containers: [{name: c, image: z}, {name: a}, {name: b}]}}
- name: the patch gives its elements their order, the others stay where they were
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}, {name: c}]}}
  patch: {spec: {containers: [{name: c}, {name: new}, {name: a}]}}
  expected: {spec: {containers: [{name: b}, {name: c}, {name: new}, {name: a}]}}
- name: a list that does not merge is replaced whole
  type: Pod
  current: {spec: {tolerations: [{key: a}, {key: b}]}}
  patch: {spec: {tolerations: [{key: c}]}}
  expected: {spec: {tolerations: [{key: c}]}}
- name: args are replaced
  type: Pod
  current: {spec: {containers: [{name: a, args: ["1", "2"]}]}}
  patch: {spec: {containers: [{name: a, args: ["3"]}]}}
  expected: {spec: {containers: [{name: a, args: ["3"]}]}}
- name: a list that was not there comes with its elements
  type: Pod
  current: {spec: {nodeName: n}}
  patch: {spec: {containers: [{name: a, image: null}]}}
  expected: {spec: {nodeName: n, containers: [{name: a}]}}
- name: an empty list leaves a merged list alone
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: []}}
  expected: {spec: {containers: [{name: a}]}}
- name: an empty list empties a list that does not merge
  type: Pod
  current: {spec: {tolerations: [{key: a}]}}
  patch: {spec: {tolerations: []}}
  expected: {spec: {tolerations: []}}
- name: environment merges by name, two levels down
  type: Pod
  current: {spec: {containers: [{name: a, env: [{name: X, value: "1"}, {name: Y, value: "2"}]}]}}
  patch: {spec: {containers: [{name: a, env: [{name: Y, value: "3"}]}]}}
  expected: {spec: {containers: [{name: a, env: [{name: X, value: "1"}, {name: Y, value: "3"}]}]}}
- name: a null inside an element deletes its field
  type: Pod
  current: {spec: {containers: [{name: a, image: x, command: [run]}]}}
  patch: {spec: {containers: [{name: a, command: null}]}}
  expected: {spec: {containers: [{name: a, image: x}]}}
- name: container ports merge by number, whatever the protocol
  type: Pod
  current: {spec: {containers: [{name: a, ports: [{containerPort: 80, protocol: TCP}, {containerPort: 53, protocol: UDP}]}]}}
  patch: {spec: {containers: [{name: a, ports: [{containerPort: 53, protocol: TCP}]}]}}
  expected: {spec: {containers: [{name: a, ports: [{containerPort: 80, protocol: TCP}, {containerPort: 53, protocol: TCP}]}]}}
- name: service ports merge by number
  type: Service
  current: {spec: {ports: [{port: 80, targetPort: 8080}, {port: 443}], selector: {app: web}}}
  patch: {spec: {ports: [{port: 80, targetPort: http}], selector: {tier: front}}}
  expected: {spec: {ports: [{port: 80, targetPort: http}, {port: 443}], selector: {app: web, tier: front}}}
- name: spread constraints merge by their topology key
  type: Pod
  current: {spec: {topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1}]}}
  patch: {spec: {topologySpreadConstraints: [{topologyKey: zone, maxSkew: 2}]}}
  expected: {spec: {topologySpreadConstraints: [{topologyKey: zone, maxSkew: 2}]}}
- name: conditions merge by type
  type: Pod
  current: {status: {conditions: [{type: Ready, status: "False"}, {type: PodScheduled, status: "True"}]}}
  patch: {status: {conditions: [{type: Ready, status: "True"}]}}
  expected: {status: {conditions: [{type: Ready, status: "True"}, {type: PodScheduled, status: "True"}]}}
- name: fields of an inlined struct are found
  type: Pod
  current: {spec: {volumes: [{name: v, configMap: {name: a, items: [{key: k}]}}]}}
  patch: {spec: {volumes: [{name: v, configMap: {name: b}}]}}
  expected: {spec: {volumes: [{name: v, configMap: {name: b, items: [{key: k}]}}]}}
- name: primitives merge as a set, new ones first
  type: Pod
  current: {metadata: {finalizers: [a, b]}}
  patch: {metadata: {finalizers: [c]}}
  expected: {metadata: {finalizers: [c, a, b]}}
- name: a primitive that is there already is not added again
  type: Pod
  current: {metadata: {finalizers: [a, b]}}
  patch: {metadata: {finalizers: [b, b]}}
  expected: {metadata: {finalizers: [a, b]}}
- name: primitives are deleted by a list of their own
  type: Pod
  current: {metadata: {finalizers: [a, b, c]}}
  patch: {metadata: {$deleteFromPrimitiveList/finalizers: [b, x]}}
  expected: {metadata: {finalizers: [a, c]}}
- name: delete and add in one patch
  type: Pod
  current: {metadata: {finalizers: [a, b]}}
  patch: {metadata: {$deleteFromPrimitiveList/finalizers: [a], finalizers: [c]}}
  expected: {metadata: {finalizers: [c, b]}}
- name: deleting primitives where there are none
  type: Pod
  current: {metadata: {name: a}}
  patch: {metadata: {$deleteFromPrimitiveList/finalizers: [a]}}
  expected: {metadata: {name: a}}
- name: replaced map
  type: Pod
  current: {metadata: {labels: {x: "1", y: "2"}}}
  patch: {metadata: {labels: {$patch: replace, z: "3"}}}
  expected: {metadata: {labels: {z: "3"}}}
- name: replaced map keeps a null, which the decoder then reads as ""
  type: Pod
  current: {metadata: {labels: {x: "1"}}}
  patch: {metadata: {labels: {$patch: replace, y: null}}}
  expected: {metadata: {labels: {y: null}}}
# Without its watch cache, kube-apiserver puts the new element last.
- name: new element comes first in a list with a repeated one
  type: Pod
  current: {metadata: {finalizers: [c, b, b]}}
  patch: {metadata: {finalizers: [a]}}
  expected: {metadata: {finalizers: [a, c, b]}}
- name: deleted map stays empty
  type: Pod
  current: {metadata: {name: a, labels: {x: "1"}}}
  patch: {metadata: {labels: {$patch: delete}}}
  expected: {metadata: {name: a, labels: {}}}
- name: deleted element
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}]}}
  patch: {spec: {containers: [{$patch: delete, name: a}]}}
  expected: {spec: {containers: [{name: b}]}}
- name: deleted element that is not there
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [{$patch: delete, name: x}]}}
  expected: {spec: {containers: [{name: a}]}}
- name: delete all elements with the key
  type: Service
  current: {spec: {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 80}]}}
  patch: {spec: {ports: [{$patch: delete, port: 53}]}}
  expected: {spec: {ports: [{port: 80}]}}
- name: delete one and change another
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b, image: x}]}}
  patch: {spec: {containers: [{$patch: delete, name: a}, {name: b, image: y}]}}
  expected: {spec: {containers: [{name: b, image: y}]}}
- name: replaced list
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}]}}
  patch: {spec: {containers: [{$patch: replace}, {name: c}, {name: d}]}}
  expected: {spec: {containers: [{name: c}, {name: d}]}}
- name: replaced element
  type: Pod
  current: {spec: {securityContext: {runAsUser: 1, runAsGroup: 2}}}
  patch: {spec: {securityContext: {$patch: replace, runAsUser: 3}}}
  expected: {spec: {securityContext: {runAsUser: 3}}}
- name: element order puts live elements where it says
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}, {name: c}]}}
  patch: {spec: {$setElementOrder/containers: [{name: c}, {name: b}, {name: a}]}}
  expected: {spec: {containers: [{name: c}, {name: b}, {name: a}]}}
- name: element order with a new element
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}]}}
  patch: {spec: {$setElementOrder/containers: [{name: a}, {name: new}, {name: b}], containers: [{name: new, image: x}]}}
  expected: {spec: {containers: [{name: a}, {name: new, image: x}, {name: b}]}}
- name: an element that the order leaves out keeps its place among the others
  type: Pod
  current: {spec: {containers: [{name: a}, {name: injected}, {name: b}]}}
  patch: {spec: {$setElementOrder/containers: [{name: a}, {name: b}]}}
  expected: {spec: {containers: [{name: a}, {name: injected}, {name: b}]}}
- name: element order with a deletion, as kubectl apply sends it
  type: Pod
  current: {spec: {containers: [{name: a, image: x}, {name: b}]}}
  patch: {spec: {$setElementOrder/containers: [{name: a}], containers: [{name: a, image: y}, {$patch: delete, name: b}]}}
  expected: {spec: {containers: [{name: a, image: y}]}}
- name: element order of primitives
  type: Pod
  current: {metadata: {finalizers: [a, b, c]}}
  patch: {metadata: {$setElementOrder/finalizers: [c, d, a], finalizers: [d]}}
  expected: {metadata: {finalizers: [b, c, d, a]}}
- name: element order for a list that is new
  type: Pod
  current: {spec: {nodeName: n}}
  patch: {spec: {$setElementOrder/containers: [{name: a}, {name: b}], containers: [{name: a}, {name: b}]}}
  expected: {spec: {nodeName: n, containers: [{name: a}, {name: b}]}}
- name: element order for a list that nobody has
  type: Pod
  current: {spec: {nodeName: n}}
  patch: {spec: {$setElementOrder/containers: [{name: a}]}}
  expected: {spec: {nodeName: n}}
- name: element order of environment, two levels down
  type: Pod
  current: {spec: {containers: [{name: a, env: [{name: X, value: "1"}, {name: Y, value: "2"}]}]}}
  patch:
    spec:
      $setElementOrder/containers: [{name: a}]
      containers: [{name: a, $setElementOrder/env: [{name: Y}, {name: X}], env: [{name: Y, value: "3"}]}]
  expected: {spec: {containers: [{name: a, env: [{name: Y, value: "3"}, {name: X, value: "1"}]}]}}
- name: retained keys drop the others
  type: Deployment
  current: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}}}
  patch: {spec: {strategy: {$retainKeys: [type], type: Recreate}}}
  expected: {spec: {strategy: {type: Recreate}}}
- name: retained keys of a volume change its source
  type: Pod
  current: {spec: {volumes: [{name: v, emptyDir: {medium: Memory}}, {name: w, emptyDir: {}}]}}
  patch: {spec: {volumes: [{name: v, $retainKeys: [name, hostPath], hostPath: {path: /x}}]}}
  expected: {spec: {volumes: [{name: v, hostPath: {path: /x}}, {name: w, emptyDir: {}}]}}
- name: retained keys keep what they name and the patch does not
  type: Deployment
  current: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}}}
  patch: {spec: {strategy: {$retainKeys: [type, rollingUpdate], rollingUpdate: {maxUnavailable: 2}}}}
  expected: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 2}}}}
- name: a map with the strategy replace is replaced
  type: PodDisruptionBudget
  current: {spec: {selector: {matchLabels: {app: web}}}}
  patch: {spec: {selector: {matchLabels: {tier: front}}}}
  expected: {spec: {selector: {matchLabels: {tier: front}}}}
- name: merged primitives of a node
  type: Node
  current: {spec: {podCIDRs: [10.0.0.0/24], taints: [{key: a, effect: NoSchedule}]}}
  patch: {spec: {podCIDRs: [10.0.0.0/24], taints: [{key: b, effect: NoExecute}]}}
  expected: {spec: {podCIDRs: [10.0.0.0/24], taints: [{key: b, effect: NoExecute}]}}
- name: cordon and uncordon
  type: Node
  current: {spec: {unschedulable: true, podCIDR: 10.0.0.0/24}}
  patch: {spec: {unschedulable: null}}
  expected: {spec: {podCIDR: 10.0.0.0/24}}
- name: values with $patch do not stay in what is new, other directives do
  type: Pod
  current: {metadata: {name: a}}
  patch:
    spec:
      containers: [{name: a, $setElementOrder/env: [{name: X}], env: [{name: X}, {$patch: delete, name: Y}]}]
      securityContext: {$patch: replace, runAsUser: 1}
  expected: {metadata: {name: a}, spec: {containers: [{name: a, $setElementOrder/env: [{name: X}], env: [{name: X}]}]}}
- name: what is new and marked for deletion does not come
  type: Pod
  current: {metadata: {name: a}}
  patch: {metadata: {labels: {$patch: delete}}, spec: {containers: [{$patch: delete, name: x}]}}
  expected: {metadata: {name: a}, spec: {containers: []}}
- name: owner references merge by uid
  type: Pod
  current: {metadata: {ownerReferences: [{uid: u1, name: a}]}}
  patch: {metadata: {ownerReferences: [{uid: u1, controller: true}, {uid: u2, name: b}]}}
  expected: {metadata: {ownerReferences: [{uid: u1, name: a, controller: true}, {uid: u2, name: b}]}}
- name: two patches for one element
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [{name: a, image: x}, {name: a, command: [run]}]}}
  expected: {spec: {containers: [{name: a, image: x, command: [run]}]}}
- name: quantities in a map replace each for itself
  type: Pod
  current: {spec: {containers: [{name: a, resources: {limits: {cpu: "1", memory: 1Gi}}}]}}
  patch: {spec: {containers: [{name: a, resources: {limits: {cpu: "2"}}}]}}
  expected: {spec: {containers: [{name: a, resources: {limits: {cpu: "2", memory: 1Gi}}}]}}

- name: error for an element without its merge key
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [{image: x}]}}
  error: {code: 500, reason: "", message: "map: map[image:x] does not contain declared merge key: name"}
- name: error for a deletion without the merge key
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [{$patch: delete, image: x}]}}
  error: {code: 500, reason: "", message: "map: map[$patch:delete image:x] does not contain declared merge key: name"}
- name: error for an unknown directive in a map
  type: Pod
  current: {metadata: {labels: {x: "1"}}}
  patch: {metadata: {labels: {$patch: burn}}}
  error: {code: 500, reason: "", message: "unknown patch type: burn in map: map[$patch:burn]"}
- name: error for an unknown directive in a list
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [{$patch: burn, name: a}]}}
  error: {code: 500, reason: "", message: "unknown patch type: burn in map: map[$patch:burn name:a]"}
- name: error for a list that is told to merge
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [{$patch: merge, name: a}]}}
  error: {code: 500, reason: "", message: merging lists cannot yet be specified in the patch}
- name: error for an order that contradicts the patch
  type: Pod
  current: {spec: {containers: [{name: a}, {name: b}]}}
  patch: {spec: {$setElementOrder/containers: [{name: a}, {name: b}], containers: [{name: b}, {name: a}]}}
  error:
    code: 500
    reason: ""
    message: "The order in patch list:\n[map[name:b] map[name:a]]\n doesn't match $setElementOrder list:\n[map[name:a] map[name:b]]\n"
- name: error for an order that leaves out an element of the patch
  type: Pod
  current: {metadata: {finalizers: [a]}}
  patch: {metadata: {$setElementOrder/finalizers: [a], finalizers: [b]}}
  error:
    code: 500
    reason: ""
    message: "The order in patch list:\n[b]\n doesn't match $setElementOrder list:\n[a]\n"
- name: error for an order that is no list
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {$setElementOrder/containers: a}}
  error: {code: 500, reason: "", message: "expected a []interface {}, but received a string"}
- name: error for an order without a field
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {$setElementOrder: []}}
  error: {code: 400, reason: BadRequest, message: invalid patch format of setElementOrder list}
- name: error for an order of a field that there is not
  type: Pod
  current: {spec: {nodeName: n}}
  patch: {spec: {$setElementOrder/wheels: [{name: a}]}}
  error: {code: 500, reason: "", message: "unable to find api field in struct PodSpec for the json field \"wheels\""}
- name: error for a deletion list without a field
  type: Pod
  current: {metadata: {finalizers: [a]}}
  patch: {metadata: {$deleteFromPrimitiveList: [a]}}
  error: {code: 400, reason: BadRequest, message: invalid patch format of primitive list}
- name: error for retained keys that are no list
  type: Deployment
  current: {spec: {strategy: {type: Recreate}}}
  patch: {spec: {strategy: {$retainKeys: type}}}
  error: {code: 400, reason: BadRequest, message: invalid patch format of retainKeys}
- name: error for a key that is patched and not retained
  type: Deployment
  current: {spec: {strategy: {type: Recreate}}}
  patch: {spec: {strategy: {$retainKeys: [type], rollingUpdate: {maxSurge: 1}}}}
  error: {code: 400, reason: BadRequest, message: invalid patch format of retainKeys}
- name: error for lists of lists
  type: Pod
  current: {spec: {containers: [{name: a}]}}
  patch: {spec: {containers: [[a]]}}
  error: {code: 422, reason: Invalid, message: the server rejected our request due to an error in our request}
- name: error for a list of mixed types
  type: Pod
  current: {metadata: {finalizers: [a]}}
  patch: {metadata: {finalizers: [1]}}
  error: {code: 500, reason: "", message: "list element types are not identical: string and int64"}
- name: error for a patch that is no object
  type: Pod
  current: {metadata: {name: a}}
  patch: [1]
  error: {code: 400, reason: BadRequest, message: invalid JSON document}
