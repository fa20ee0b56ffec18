// Arranges a picture for the stage: the nodes, with their pods and what these request. Pure.
/** @import {Card, Picture} from './types.js' */
import {OFF, cellOf, hasEnded, partsOf} from './picture.js';

const NATURAL_ORDER = new Intl.Collator('en', {numeric: true}); // "node-2" before "node-10"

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
 * @property {string[]} pods their keys
 * @property {number} cpu requested, without the pods that have ended
 * @property {number} memory
 */

/** @param {Picture} picture */
export function nodesOf(picture) {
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
  for (const [key, card] of picture) {
    if (key.startsWith('nodes/')) box(partsOf(key).name);
    if (!card.node) continue;
    const node = box(card.node);
    node.pods.push(key);
    if (hasEnded(card)) continue;
    node.cpu += card.cpu ?? 0;
    node.memory += card.memory ?? 0;
  }
  return [...boxes.values()].sort((a, b) => NATURAL_ORDER.compare(a.name, b.name));
}

/**
 * The order of a Map depends on the way that the viewer has come, so nothing may be shown in it.
 * @param {Pick<Entry, 'key'>} a
 * @param {Pick<Entry, 'key'>} b
 */
export function byKey(a, b) {
  return a.key < b.key ? -1 : 1;
}
