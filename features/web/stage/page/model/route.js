// Where on the stage a step happens. Pure.
/** @import {Step} from './types.js' */

export const GATES = ['authentication', 'authorization', 'admission'];

/**
 * @typedef {object} Route
 * @property {string} side client, scheduler, controllers, kubelet or hub; "" when nobody acts
 * @property {string} name of the controller, the node or the client
 * @property {string} way "to" the API server, "from" it, or "" for what an actor does by itself
 * @property {string} storeWay "to" the store, "from" it, or ""
 * @property {string[]} gates for each: passed, busy, refuses or ""
 */

/** @param {string} actor as in the flow log: "controller-manager/replicaset" */
export function sideOf(actor) {
  const [program, part = ''] = actor.split('/');
  const sides = new Map([
    ['', ''],
    ['apiserver', 'hub'],
    ['scheduler', 'scheduler'],
    ['controller-manager', 'controllers'],
    ['kubelet-sim', 'kubelet'],
  ]);
  const side = sides.get(program) ?? 'client';
  return {side, name: side === 'client' ? actor : part};
}

/**
 * @param {Step | undefined} step
 * @returns {Route}
 */
export function routeOf(step) {
  const {side, name} = sideOf(step?.actor ?? '');
  const kind = step?.kind ?? '';
  const isRequest = ['ask', 'gate', 'write', 'refusal'].includes(kind);
  const reached = kind === 'write' && side !== 'hub' ? GATES.length : GATES.indexOf(step?.gate ?? '');
  const last = kind === 'refusal' ? 'refuses' : 'busy';
  return {
    side,
    name,
    way: isRequest ? 'to' : kind === 'watch' ? 'from' : '',
    storeWay: kind === 'write' ? 'to' : kind === 'watch' ? 'from' : '',
    gates: GATES.map((_, place) => (place < reached ? 'passed' : place === reached ? last : '')),
  };
}

/**
 * Whether a person has asked for this, and waits to see it.
 * @param {Step} step
 */
export function isAnswerToClient(step) {
  return ['write', 'refusal'].includes(step.kind) && sideOf(step.actor ?? '').side === 'client';
}
