// Which revision of its workload a pod is of, and how many pods of each a rollout has. Pure.
/** @import {Card, Picture} from './types.js' */

export const COLOURS = 5; // --colour-1 and so on, in the style

/**
 * @typedef {object} Revision
 * @property {number} number
 * @property {number} colour from 1; it stays when a rollback gives the revision a new number
 */

/** @param {Card} card */
function colourOfRevision({revision = 1, firstRevision = revision}) {
  return ((firstRevision - 1) % COLOURS) + 1;
}

/**
 * By the uid of a ReplicaSet, and by the name and the hash of a ControllerRevision.
 * @param {Picture} picture
 * @returns {Map<string, Revision>}
 */
export function revisionsIn(picture) {
  const revisions = new Map();
  for (const [key, card] of picture) {
    if (!card.revision) continue;
    const revision = {number: card.revision, colour: colourOfRevision(card)};
    revisions.set(card.kind === 'ReplicaSet' ? card.uid : card.owner + key.slice(key.lastIndexOf('-')), revision);
  }
  return revisions;
}

/**
 * @param {Map<string, Revision>} revisions
 * @param {Card} card of a pod or a ReplicaSet
 */
export function revisionOf(revisions, {uid, owner = '', labels}) {
  const hash = labels?.find((label) => label.startsWith('controller-revision-hash='))?.split(/[-=]/);
  return revisions.get(uid) ?? revisions.get(hash ? owner + '-' + hash.at(-1) : owner);
}

/**
 * The labels that the pods of a ReplicaSet have, and those of another revision of its Deployment lack.
 * @param {Picture} cast all cards of a story
 * @param {string | undefined} uid of the ReplicaSet
 */
export function labelsOfRevision(cast, uid) {
  const cards = [...cast.values()];
  const deployment = cards.find((card) => card.uid === uid && card.kind === 'ReplicaSet')?.owner;
  if (!deployment) return [];
  const sets = new Set(cards.filter(({owner}) => owner === deployment).map((set) => set.uid));
  const pods = cards.filter(({phase, owner}) => phase && sets.has(owner ?? ''));
  const own = pods.filter(({owner}) => owner === uid);
  const haveAll = (/** @type {Card[]} */ some, /** @type {string} */ label) =>
    some.every(({labels}) => labels?.includes(label));
  return (own[0]?.labels ?? []).filter(
    (label) => !label.startsWith('pod-template-hash=') && haveAll(own, label) && !haveAll(pods, label),
  );
}

/**
 * @typedef {object} Census
 * @property {{colour: number, isReady: boolean, count: number}[]} parts the ready ones first
 * @property {number} pods without those that are being deleted
 * @property {number} ready
 * @property {number} [most] pods that the rollout may have
 * @property {number} [least] that must be available
 */

/**
 * By the uid of an owner: how many pods it has that are not being deleted, and how many of them are ready.
 * @param {Picture} picture
 */
export function tallyOf(picture) {
  /** @type {Record<string, [number, number]>} */
  const tally = {};
  for (const {owner, phase, deleting} of picture.values()) {
    if (!owner || !phase || deleting) continue;
    const [pods, ready] = tally[owner] ?? [0, 0];
    tally[owner] = [pods + 1, ready + Number(phase === 'ready')];
  }
  return tally;
}

/**
 * @param {Picture} picture
 * @param {Card} deployment
 * @param {ReturnType<typeof tallyOf>} tally
 * @returns {Census}
 */
export function censusOf(picture, {uid, most, least}, tally) {
  /** @type {Census} */
  const census = {parts: [], pods: 0, ready: 0, most, least};
  for (const set of picture.values()) {
    if (set.owner !== uid || !tally[set.uid]) continue;
    const [[pods, ready], colour] = [tally[set.uid], colourOfRevision(set)];
    census.parts.push({colour, isReady: true, count: ready}, {colour, isReady: false, count: pods - ready});
    [census.pods, census.ready] = [census.pods + pods, census.ready + ready];
  }
  census.parts = census.parts.filter(({count}) => count > 0);
  census.parts.sort((a, b) => Number(b.isReady) - Number(a.isReady) || a.colour - b.colour);
  return census;
}
