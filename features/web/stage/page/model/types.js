// The data that the page gets (stage/step.hpp and cards.cpp), and what its modules share. Only types.
// Times are microseconds since 1970.

/**
 * @typedef {object} Container
 * @property {string} name
 * @property {string} image
 * @property {string} state waiting, running or terminated
 * @property {boolean} [init]
 * @property {boolean} [sidecar]
 * @property {number} [code] with which it has exited
 * @property {string} [reason]
 * @property {boolean} [ready]
 * @property {number} [restarts]
 * @property {string[]} [probes]
 * @property {[number, number]} [backOff] from when until when
 */

/**
 * @typedef {object} Endpoint
 * @property {string} address
 * @property {string} pod
 * @property {boolean} ready
 */

/**
 * What the stage knows of an object. The members from `phase` on belong to single kinds.
 * @typedef {object} Card
 * @property {string} kind
 * @property {string} uid
 * @property {string[]} columns of `kubectl get`
 * @property {string[]} cells at the time of the last write
 * @property {string} [owner] its uid
 * @property {boolean} [system] every cluster has it
 * @property {boolean} [deleting]
 * @property {string[]} [traits] the few fields that say what it is for
 * @property {string} [phase]
 * @property {string} [statusPhase] as Kubernetes has it
 * @property {string[]} [labels] "app=web"
 * @property {boolean} [mirror] of a static pod
 * @property {number} [replicas]
 * @property {number} [revision] of a ReplicaSet or a ControllerRevision
 * @property {number} [firstRevision] before any rollback
 * @property {string[]} [images] of a ReplicaSet
 * @property {number} [most] pods that a Deployment may have in a rollout
 * @property {number} [least] that must be available then
 * @property {number} [deadline] its progressDeadlineSeconds
 * @property {string[]} [selector] of a Service or a NetworkPolicy, like `labels`
 * @property {string} [node]
 * @property {string} [nominated]
 * @property {string} [held] why the default scheduler may leave it alone
 * @property {string} [victim] the reason of its disruption
 * @property {string} [address]
 * @property {number} [cpu] thousandths: what a pod requests, or a node has
 * @property {number} [memory] bytes, likewise
 * @property {Container[]} [containers]
 * @property {string[]} [volumes]
 * @property {boolean} [readsSecret]
 * @property {number} [pods] how many a node takes
 * @property {string} [zone]
 * @property {string[]} [taints]
 * @property {string[]} [ports]
 * @property {string} [service] the key of a slice's Service
 * @property {Endpoint[]} [endpoints]
 */

/**
 * @typedef {object} Refused
 * @property {string} reason
 * @property {string} [plugin]
 * @property {string} [node] in a large cluster there is `count` instead
 * @property {number} [count]
 */

/**
 * @typedef {object} Scored
 * @property {string} node
 * @property {number} total
 * @property {Record<string, Record<'score' | 'weight', number>>} plugins
 */

/**
 * @typedef {object} Decision
 * @property {number} nodes
 * @property {number} feasible
 * @property {Refused[]} [filtered]
 * @property {Scored[]} [scores] the best first
 * @property {string} [selected]
 * @property {string} [verdict]
 */

/** @typedef {Record<string, any>} Facts their members depend on the kind of the moment (moments/moment.hpp) */

/**
 * The moment that a step of the short story tells (stage/short_story.cpp).
 * @typedef {object} Told
 * @property {string} kind
 * @property {string[]} keys of its objects
 * @property {string} [family] the key of their topmost owner
 * @property {Facts} facts
 * @property {Facts} reason
 * @property {boolean} [trouble]
 * @property {number} [until]
 */

/**
 * @typedef {object} Wait
 * @property {string} about
 * @property {string} rule
 * @property {number} seconds
 * @property {number} from
 * @property {number} until
 */

/**
 * @typedef {object} Step
 * @property {number} t
 * @property {string} kind ask, gate, write, refusal, watch, filter, score, deed, remark or state. The short story has
 *   question, story and answer
 * @property {string} [actor]
 * @property {string} [text]
 * @property {string} [about] the key of an object: "pods/default/web"
 * @property {boolean} [quiet]
 * @property {number} [rev] of the write that it is, or leads to
 * @property {number} [cause] the revision that the actor has reacted to
 * @property {boolean} [timer] or it was a timer
 * @property {boolean} [inferred] the actor has not stated the cause
 * @property {boolean} [clears]
 * @property {Record<string, Card | null>} [sets]
 * @property {string} [label] of the request or the watch event
 * @property {string} [gate]
 * @property {number} [code] of a refusal
 * @property {string} [why]
 * @property {string[]} [facts]
 * @property {string} [diff]
 * @property {string} [get] what kubectl would print
 * @property {string} [event] the reason of an Event
 * @property {Decision} [decision]
 * @property {string} [part] of a pod's life: admit, volumes, sandbox, pull, start, hook, probe or stop
 * @property {boolean} [failed]
 * @property {Omit<Wait, 'about' | 'from'>} [wait] that it begins, with its latest end
 * @property {Record<string, [number, number]>} [tally] among skipped steps: by owner, its pods and the ready ones
 * @property {Told} [moment] of a step of the short story
 * @property {string} [output] that kubectl has printed in it
 * @property {string} [question] before its first step
 * @property {string} [given] likewise
 * @property {Wait[]} [waits] likewise: all of the story
 * @property {Problems} [problems] of a recording, from this step on
 * @property {Record<'yaml' | 'events', Record<string, [number, string][]>>} [documents] in a recording's last step
 */

/**
 * @typedef {object} Field
 * @property {string} kind
 * @property {string} namespace
 * @property {string} name
 * @property {string} field
 * @property {string} [key]
 * @property {string} [file]
 * @property {number} [line]
 * @property {string} [template]
 */

/**
 * @typedef {object} Cause
 * @property {string} rule
 * @property {string} cause
 * @property {string} remedy
 * @property {string[]} chain
 * @property {Field[]} fields the likeliest first
 * @property {boolean} warning
 */

/**
 * The diagnosis of an object, as in `kubeloop explain -o json`.
 * @typedef {object} Finding
 * @property {string} kind
 * @property {string} namespace
 * @property {string} name
 * @property {string} state
 * @property {boolean} ready
 * @property {Cause[]} causes
 * @property {string} [key]
 * @property {boolean} [owned] its workload has an entry of its own
 */

/**
 * @typedef {object} Problems
 * @property {Finding[]} objects
 * @property {number} [unexamined]
 * @property {number} [t] when a recording was diagnosed
 * @property {string} [problem] why a running cluster was not
 */

/**
 * @typedef {object} ScenarioStep
 * @property {string} text
 * @property {string} verdict
 * @property {number} from
 * @property {number} to
 * @property {Finding[]} [findings]
 */

/** @typedef {Map<string, Card>} Picture */

/**
 * @typedef {object} Answer
 * @property {string} [text]
 * @property {string} [problem]
 */

/**
 * Where the steps come from, and what else can be done there.
 * @typedef {object} Source
 * @property {string} title
 * @property {string} opening the sentence before the first step
 * @property {string} store
 * @property {boolean} isLive
 * @property {number} began from when the clock of a recording counts
 * @property {() => number} [now] the time of a live cluster that has a clock of its own
 * @property {(time: number) => void} [skipTo] lets that clock jump
 * @property {ScenarioStep[]} [scenario] of a recording
 * @property {string[]} daemons the processes of the control plane
 * @property {boolean} [isCut] the recording lacks some of all steps
 * @property {Record<string, Record<string, string>>} [logs] of a recording: by pod and container
 * @property {(route: string, query: Record<string, string>) => Promise<Answer>} [ask]
 * @property {(route: string, query: Record<string, string>) => Promise<Answer>} [act]
 */

export {};
