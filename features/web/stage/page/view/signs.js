// The small signs that the picture and the panel share.
import {PHASES} from '../model/pod_life.js';
import {h} from './elements.js';

/** @type {Record<string, string>} */
const TICKS = {failed: '✕', busy: '…', done: '✓', open: '○'};

/** @param {string | undefined} phase */
export function phaseSign(phase) {
  return h('span.s-sign', {'data-phase': phase, 'aria-hidden': 'true'}, PHASES[phase ?? '']?.[0]);
}

/** @param {string} state of a piece of work */
export function tick(state) {
  return h('span.s-tick', {'role': 'img', 'aria-label': state}, TICKS[state]);
}
