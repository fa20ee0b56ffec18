// Which revision of its workload a pod is of, and how many pods of each a rollout has. Pure.
/** @import {Card, Picture} from './types.js' */

export const COLOURS = 5; // --colour-1 and so on, in the style

/**
 * @typedef {object} Revision
 * @property {number} number
 * @property {number} colour from 1; it stays when a rollback gives the revision a new number
 */

/**
 * By the uid of a ReplicaSet, and by the name and the hash of a ControllerRevision.
 * @param {Picture} picture
 * @returns {Map<string, Revision>}
 */
export function revisionsIn(picture) {
  const revisions = new Map();
  for (const [key, {kind, uid, owner, revision: number, firstRevision}] of picture) {
    if (!number) continue;
    const revision = {number, colour: (((firstRevision ?? number) - 1) % COLOURS) + 1};
    revisions.set(kind === 'ReplicaSet' ? uid : owner + key.slice(key.lastIndexOf('-')), revision);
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
 * @property {{colour: number, isReady: boolean}[]} pods the ready ones first; without those that are being deleted
 * @property {number} [most] pods that the rollout may have
 * @property {number} [least] that must be available
 */

/**
 * @param {Picture} picture
 * @param {Card} deployment
 * @returns {Census}
 */
export function censusOf(picture, {uid, most, least}) {
  const cards = [...picture.values()];
  const sets = new Set(cards.filter(({owner}) => owner === uid).map((set) => set.uid));
  const revisions = revisionsIn(picture);
  const pods = cards
    .filter(({owner, phase, deleting}) => phase && sets.has(owner ?? '') && !deleting)
    .map((pod) => ({colour: revisionOf(revisions, pod)?.colour ?? 1, isReady: pod.phase === 'ready'}));
  return {pods: pods.sort((a, b) => Number(b.isReady) - Number(a.isReady) || a.colour - b.colour), most, least};
}
