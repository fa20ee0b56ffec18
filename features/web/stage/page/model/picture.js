// The state of the cluster at a step: a pure function of the steps up to it.
/** @import {Card, Picture, Step} from './types.js' */

// The keys that begin so are no objects, but say that something does not run.
export const OFF = '@off/';

/** @typedef {[string, Card | undefined][]} Undo */

/**
 * Changes the picture, and returns what it has replaced.
 * @param {Picture} picture
 * @param {Step} step
 * @returns {Undo}
 */
export function applyStep(picture, step) {
  /** @type {Undo} */
  const undo = [];
  const cleared = step.clears ? [...picture.keys()].filter((key) => !key.startsWith(OFF)) : [];
  for (const key of cleared) {
    undo.push([key, picture.get(key)]);
    picture.delete(key);
  }
  for (const [key, card] of Object.entries(step.sets ?? {})) {
    undo.push([key, picture.get(key)]);
    if (card) picture.set(key, card);
    else picture.delete(key);
  }
  return undo.reverse();
}

/**
 * @param {Picture} picture
 * @param {Undo} undo
 */
export function undoStep(picture, undo) {
  for (const [key, card] of undo) {
    if (card) picture.set(key, card);
    else picture.delete(key);
  }
}

/**
 * Splits "pods/default/web". A key with two parts has no namespace.
 * @param {string} key
 */
export function partsOf(key) {
  const words = key.split('/');
  return {resource: words[0], namespace: words.length > 2 ? words[1] : '', name: words[words.length - 1]};
}

/**
 * "web" in the namespace default, else "shop/web".
 * @param {string} key
 */
export function shortName(key) {
  const {namespace, name} = partsOf(key);
  return namespace && namespace !== 'default' ? namespace + '/' + name : name;
}

/**
 * @param {Card} card
 * @param {string} column as kubectl heads it
 */
export function cellOf(card, column) {
  return card.cells[card.columns.indexOf(column)] ?? '';
}

/**
 * Such a pod takes no room on its node any more.
 * @param {Card} pod
 */
export function hasEnded({statusPhase}) {
  return statusPhase === 'Succeeded' || statusPhase === 'Failed';
}
