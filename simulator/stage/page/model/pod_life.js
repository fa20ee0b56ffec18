// What the steps up to now say about one pod: its phases, its kubelet's deeds, and the scheduler's last decision. Pure.
/** @import {Card, Decision, Step} from './types.js' */

/** @type {Record<string, [string, string]>} a sign and words, so that no phase is told by its colour alone */
export const PHASES = {
  waiting: ['…', 'waits for a node'],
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
 * @param {Decision} decision
 * @param {boolean} isScored
 */
export function verdictsOf(decision, isScored) {
  /** @type {Map<string, NodeVerdict>} */
  const verdicts = new Map();
  for (const {node, examples, reason} of decision.filtered ?? []) {
    for (const name of node ? [node] : (examples ?? [])) verdicts.set(name, {reason});
  }
  const scores = decision.scores ?? [];
  for (const {node, total} of scores) {
    const share = total / (scores[0].total || 1);
    verdicts.set(node, isScored ? {points: total, share, wins: node === decision.selected} : {});
  }
  if (decision.selected && !verdicts.has(decision.selected)) verdicts.set(decision.selected, {wins: isScored});
  return verdicts;
}

/**
 * The seconds until the kubelet starts a container of the pod again; undefined if none backs off.
 * @param {Card} pod
 * @param {number} now
 */
export function backOffLeft(pod, now) {
  const backOff = pod.containers?.find((container) => container.backOff && now < container.backOff[1])?.backOff;
  return backOff && Math.ceil((backOff[1] - Math.max(now, backOff[0])) / 1e6);
}
