// Arranges a picture for the stage: the nodes, with their pods and what these request. Pure.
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
 * @property {Entry[]} objects all but the nodes and the cluster's own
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
  const layout = {nodes: [], objects: []};
  for (const [key, card] of picture) {
    if (key.startsWith(OFF)) continue;
    const entry = {key, card};
    if (key.startsWith('nodes/')) box(partsOf(key).name);
    else if (!card.system) layout.objects.push(entry);
    if (!card.node) continue;
    const node = box(card.node);
    node.pods.push(entry);
    if (card.statusPhase === 'Succeeded' || card.statusPhase === 'Failed') continue;
    node.cpu += card.cpu ?? 0;
    node.memory += card.memory ?? 0;
  }
  layout.nodes = inNaturalOrder([...boxes.values()]);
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
