// Groups what is too many to be drawn one by one: nodes by zone or pool and by state, and pods by owner, revision and
// state. Pure.
/** @import {Entry, NodeBox} from './layout.js' */
/** @import {Card} from './types.js' */
import {cellOf, hasEnded} from './picture.js';

export const MOST_NAMED_NODES = 8;
export const MOST_NAMED_PODS = 20;
const MOST_ZONES = 6; // or pools; more are not told apart
const MOST_POD_GROUPS = 5; // of one box; the smaller ones are then grouped by their state alone

/**
 * "worker-12" -> "worker"
 * @param {string} name
 */
export function stemOf(name) {
  return name.replace(/-?\d+$/, '');
}

/**
 * The zones, or else the pools, each with its boxes. A box has one node, or those that are in the same state.
 * @param {NodeBox[]} nodes
 * @param {(node: NodeBox) => string} apart what else makes a node differ from the others
 */
export function zonesOf(nodes, apart) {
  const isGrouped = nodes.length > MOST_NAMED_NODES;
  const ifFew = (/** @type {(node: NodeBox) => string} */ titleOf) =>
    new Set(nodes.map(titleOf)).size <= MOST_ZONES ? titleOf : () => '';
  const zoneOf = ifFew(({card}) => (card?.zone ? 'zone ' + card.zone : ''));
  const poolOf = ifFew(({name}) => (isGrouped ? 'pool ' + stemOf(name) : ''));
  const stateOf = (/** @type {NodeBox} */ node) =>
    isGrouped ? [poolOf(node), node.status, node.isSilent, node.card?.taints, apart(node)].join() : node.key;
  return [...Map.groupBy(nodes, nodes.some(zoneOf) ? zoneOf : poolOf)]
    .map(([title, own]) => ({title, count: own.length, boxes: [...Map.groupBy(own, stateOf).values()]}))
    .sort((a, b) => a.title.localeCompare(b.title, 'en'));
}

/**
 * The phase and the status that a pod shares with its group.
 * @param {Card} pod
 */
export function sharedState(pod) {
  const status = pod.deleting ? 'Terminating' + (hasEnded(pod) ? ', ended' : '') : cellOf(pod, 'STATUS');
  const isOnItsWay = pod.phase !== 'blocked' && pod.node && ['Pending', 'ContainerCreating'].includes(status);
  return {phase: isOnItsWay ? 'preparing' : pod.phase, status};
}

/**
 * @param {Entry[]} pods
 * @param {Set<string>} named the keys of those that stay by themselves
 * @param {(key: string) => unknown} apart what else makes a pod differ from the others
 */
export function podGroups(pods, named, apart) {
  const stateOf = (/** @type {Entry} */ {key, card}) => [...Object.values(sharedState(card)), apart(key)].join();
  const others = pods.filter(({key}) => !named.has(key));
  const groups = [...Map.groupBy(others, (pod) => (pod.card.owner ?? stemOf(pod.key)) + stateOf(pod)).values()];
  const small = new Set(groups.toSorted((a, b) => b.length - a.length).slice(MOST_POD_GROUPS));
  return [
    ...pods.filter(({key}) => named.has(key)).map((pod) => [pod]),
    ...groups.filter((group) => !small.has(group)),
    ...Map.groupBy([...small].flat(), stateOf).values(),
  ];
}
