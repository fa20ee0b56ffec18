// What the steps up to now say about one pod: its phases, its kubelet's deeds, and the scheduler's last decision. Pure.
/** @import {Card, Decision, Step} from './types.js' */

/** @type {Record<string, [string, string]>} a sign and words, so that no phase is told by its colour alone */
export const PHASES = {
  waiting: ['?', 'waits for a node'],
  bound: ['→', 'is bound'],
  preparing: ['◌', 'is being set up'],
  pulling: ['↓', 'pulls an image'],
  init: ['◔', 'init containers'],
  blocked: ['!', 'cannot run'],
  started: ['○', 'runs, not ready'],
  ready: ['✓', 'ready'],
  done: ['■', 'completed'],
  failed: ['✕', 'failed'],
  terminating: ['⊘', 'terminating'],
};

/**
 * @typedef {object} Stretch
 * @property {string} phase
 * @property {number} from
 */

/**
 * @typedef {object} PodLife
 * @property {Stretch[]} stretches in order
 * @property {Map<string, Step>} deeds the latest of each part
 * @property {Decision | undefined} decision
 */

/**
 * @param {Iterable<Step>} past the latest first
 * @param {string} key
 * @param {string} uid an earlier pod may have had its name
 * @returns {PodLife}
 */
export function lifeOf(past, key, uid) {
  /** @type {PodLife} */
  const life = {stretches: [], deeds: new Map(), decision: undefined};
  for (const step of past) {
    const card = step.sets?.[key];
    if (card !== undefined && card?.uid !== uid) break;
    if (card?.phase && life.stretches[0]?.phase === card.phase) life.stretches[0].from = step.t;
    else if (card?.phase) life.stretches.unshift({phase: card.phase, from: step.t});
    if (step.about !== key) continue;
    if (step.part && !life.deeds.has(step.part)) life.deeds.set(step.part, step);
    life.decision ??= step.decision;
  }
  return life;
}

/**
 * @typedef {object} NodeVerdict
 * @property {string} [reason] why a filter has refused the node
 * @property {number} [points]
 * @property {number} [share] of the winner's points
 * @property {boolean} [wins]
 */

/**
 * By the name of the node.
 * @param {Partial<Decision>} decision
 * @param {boolean} isScored
 */
export function verdictsOf(decision, isScored) {
  /** @type {Map<string, NodeVerdict>} */
  const verdicts = new Map();
  for (const {node, reason} of decision.filtered ?? []) if (node) verdicts.set(node, {reason});
  const scores = decision.scores ?? [];
  for (const {node, total} of scores) {
    const share = total / (scores[0].total || 1);
    verdicts.set(node, isScored ? {points: total, share, wins: node === decision.selected} : {});
  }
  if (decision.selected && !verdicts.has(decision.selected)) verdicts.set(decision.selected, {wins: isScored});
  return verdicts;
}

/**
 * @typedef {object} WorkItem
 * @property {string} part as in the steps
 * @property {string} title
 * @property {string} words
 * @property {'open' | 'busy' | 'done' | 'failed'} state
 * @property {Step | undefined} deed
 */

/**
 * What the kubelet has to do for the pod, in order, and how far it is.
 * @param {Card} pod
 * @param {PodLife} life
 * @returns {WorkItem[]}
 */
export function workOf(pod, {deeds}) {
  const containers = pod.containers ?? [];
  const main = containers.filter((container) => !container.init);
  const inits = containers.filter((container) => container.init);
  // A pod that was there before the record has no deeds, but its status shows what must have happened.
  const hasRun = main.some((container) => container.state !== 'waiting' || container.restarts);
  const hasStarted = hasRun || ['started', 'ready'].includes(pod.phase ?? '');
  /** @type {[string, string, string, boolean][]} */
  const parts = [
    ['admit', 'Accept', 'the node has room', hasRun],
    ['volumes', 'Volumes', pod.volumes?.join(', ') ?? 'none', hasRun || deeds.has('sandbox')],
    ['sandbox', 'Sandbox', pod.address ?? 'a network of its own', hasRun],
    ['pull', 'Images', [...new Set(containers.map((container) => container.image))].join(', '), hasRun],
    ['init', 'Init', inits.map((container) => container.name).join(', '), hasStarted],
    ['start', 'Containers', main.map((container) => container.name).join(', '), hasStarted],
    ['hook', 'Hook', deeds.has('hook') ? 'postStart: runs once, after the start' : '', false],
    [
      'probe',
      'Probes',
      [...new Set(main.flatMap((container) => container.probes ?? []))].join(', '),
      pod.phase === 'ready',
    ],
  ];
  return parts
    .filter(([, , words]) => words)
    .map(([part, title, words, isImplied]) => {
      const isOfInit = part === 'start' && inits.length > 0 && !hasStarted && !deeds.get(part)?.failed;
      const deed = isOfInit ? undefined : deeds.get(part);
      const isBusy = (part === 'pull' && pod.phase === 'pulling' && !deed) || (part === 'init' && pod.phase === 'init');
      const state = deed?.failed ? 'failed' : isBusy ? 'busy' : deed || isImplied ? 'done' : 'open';
      return {part, title, words, state, deed};
    });
}
