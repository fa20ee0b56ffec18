// Arranges a picture for the stage: pods on their nodes or in the queue, and the other objects below their owners.
// Pure.
/** @import {Card, Picture} from './types.js' */
import {OFF, cellOf, partsOf} from './picture.js';

/**
 * @typedef {object} Entry
 * @property {string} key
 * @property {Card} card
 */

/**
 * @typedef {object} NodeBox
 * @property {string} key
 * @property {string} name
 * @property {Card | undefined} card none: pods name it, but there is no such Node
 * @property {string} status as kubectl shows it
 * @property {boolean} isSilent its kubelet does not run
 * @property {Entry[]} pods
 * @property {number} cpu requested, without the pods that have ended
 * @property {number} memory
 */

/**
 * @typedef {object} Layout
 * @property {NodeBox[]} nodes by name
 * @property {Entry[]} queue the pods without a node
 * @property {Entry[]} objects all but the nodes and the cluster's own
 * @property {number} ownObjects
 */

/**
 * Orders "node-2" before "node-10".
 * @param {NodeBox[]} nodes
 */
function inNaturalOrder(nodes) {
  const keyed = nodes.map((node) => ({key: node.name.replace(/\d+$/, (digits) => digits.padStart(9, '0')), node}));
  return keyed.sort(byKey).map(({node}) => node);
}

/**
 * @param {Picture} picture
 * @returns {Layout}
 */
export function layOut(picture) {
  /** @type {Map<string, NodeBox>} */
  const boxes = new Map();
  const box = (/** @type {string} */ name) => {
    let found = boxes.get(name);
    if (!found) {
      const key = 'nodes/' + name;
      const card = picture.get(key);
      const isSilent = picture.has(OFF + key) || picture.has(OFF + 'kubelet-sim');
      found = {
        key,
        name,
        card,
        status: card ? cellOf(card, 'STATUS') : 'no Node',
        isSilent,
        pods: [],
        cpu: 0,
        memory: 0,
      };
      boxes.set(name, found);
    }
    return found;
  };
  /** @type {Layout} */
  const layout = {nodes: [], queue: [], objects: [], ownObjects: 0};
  for (const [key, card] of picture) {
    if (key.startsWith(OFF)) continue;
    const entry = {key, card};
    if (key.startsWith('nodes/')) box(partsOf(key).name);
    else if (card.system) ++layout.ownObjects;
    else layout.objects.push(entry);
    if (card.phase === 'waiting') layout.queue.push(entry);
    if (!card.node) continue;
    const node = box(card.node);
    node.pods.push(entry);
    if (card.phase === 'done' || card.phase === 'failed') continue;
    node.cpu += card.cpu ?? 0;
    node.memory += card.memory ?? 0;
  }
  layout.nodes = inNaturalOrder([...boxes.values()]);
  layout.queue.sort(byKey);
  return layout;
}

/**
 * The order of a Map depends on the way that the viewer has come, so nothing may be shown in it.
 * @param {Pick<Entry, 'key'>} a
 * @param {Pick<Entry, 'key'>} b
 */
export function byKey(a, b) {
  return a.key < b.key ? -1 : 1;
}

/**
 * The share of the node that is taken, by the resource of which more is taken.
 * @param {Pick<Card, 'cpu' | 'memory'>} taken
 * @param {Card | undefined} node
 */
export function shareOf(taken, node) {
  const cpu = node?.cpu ? (taken.cpu ?? 0) / node.cpu : 0;
  const memory = node?.memory ? (taken.memory ?? 0) / node.memory : 0;
  return Math.min(1, Math.max(cpu, memory));
}

/**
 * @typedef {object} TreeRow
 * @property {number} depth
 * @property {Entry} [entry]
 * @property {number} [more] instead of an entry: so many are left out here
 */

/**
 * Each object below its owner. Of many, it keeps the first ones and those that lead to `wanted`.
 * @param {Entry[]} objects
 * @param {string} wanted a key
 */
export function treeOf(objects, wanted) {
  const [mostRoots, mostChildren] = [30, objects.length > 40 ? 4 : 40];
  const owners = new Set(objects.map((entry) => entry.card.owner));
  const byUid = new Map(objects.filter(({card}) => owners.has(card.uid)).map((entry) => [entry.card.uid, entry]));
  /** @type {Map<Entry | undefined, Entry[]>} */
  const children = new Map();
  for (const entry of objects) {
    const owner = byUid.get(entry.card.owner ?? '');
    children.get(owner)?.push(entry) ?? children.set(owner, [entry]);
  }
  const path = new Set();
  let at = objects.find((entry) => entry.key === wanted);
  for (; at && !path.has(at); at = byUid.get(at.card.owner ?? '')) path.add(at);
  /** @type {TreeRow[]} */
  const rows = [];
  const add = (/** @type {Entry | undefined} */ owner, /** @type {number} */ depth) => {
    const all = (children.get(owner) ?? []).sort(byKey);
    const most = rows.length > 150 ? 0 : owner ? mostChildren : mostRoots;
    const shown = all.filter((entry, place) => place < most || path.has(entry));
    for (const entry of shown) {
      rows.push({depth, entry});
      add(entry, depth + 1);
    }
    if (shown.length < all.length) rows.push({depth, more: all.length - shown.length});
  };
  add(undefined, 0);
  return rows;
}
