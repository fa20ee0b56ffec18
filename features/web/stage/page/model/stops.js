// Chooses the steps at which the viewer stops. All others only change the picture. Pure.
/** @import {Step} from './types.js' */

/**
 * @typedef {object} Choice
 * @property {boolean} [isShort] the short story, instead of all steps
 * @property {boolean} showsQuiet heartbeats, Events and the start of the cluster
 * @property {string} followed the key of a pod, or ""
 */

/** @param {Step} step */
export function isOfShortStory({kind}) {
  return kind === 'story' || kind === 'answer';
}

/**
 * The revisions of the writes that have led to the creation of the pod.
 * @param {Step[]} steps
 * @param {string} pod
 */
function originsOf(steps, pod) {
  const writes = new Map(steps.filter((step) => step.kind === 'write' && step.rev).map((step) => [step.rev, step]));
  const origins = new Set();
  let write = steps.find((step) => step.kind === 'write' && step.about === pod);
  while (write && !origins.has(write.rev)) {
    origins.add(write.rev);
    write = writes.get(write.cause);
  }
  return origins;
}

/**
 * The indexes of the steps, in order.
 * @param {Step[]} steps
 * @param {Choice} choice
 */
export function stopsOf(steps, choice) {
  if (choice.isShort) return steps.flatMap((step, index) => (step.text && isOfShortStory(step) ? index : []));
  const origins = choice.followed ? originsOf(steps, choice.followed) : null;
  const stops = [];
  for (const [index, step] of steps.entries()) {
    if (!step.text || step.kind === 'story' || (step.quiet && !choice.showsQuiet)) continue;
    // A controller that sees this pod goes on to write something else.
    const isAboutIt = step.about === choice.followed && !(step.kind === 'watch' && step.rev);
    if (!origins || isAboutIt || origins.has(step.rev)) stops.push(index);
  }
  return stops;
}
