// The line between a part of the cluster and the API server, and what travels on it: a request is solid, a watch event
// dashed.
/** @import {Moment} from './moment.js' */
import {h} from './elements.js';

/**
 * @param {Moment} moment
 * @param {'above' | 'below' | 'beside'} place of the part, seen from the API server
 * @param {boolean} isUsed by this step
 */
export function wire(moment, place, isUsed) {
  const {route, step} = moment;
  const isStore = place === 'beside';
  const way = !isUsed ? '' : isStore ? route.storeWay : route.way;
  const isRefused = way !== '' && step?.kind === 'refusal';
  // Down for the parts above, up for those below, to the right for the store; a watch event goes the other way.
  const attributes = {
    'data-place': place,
    'data-way': way || undefined,
    'data-side': route.side,
    'aria-hidden': 'true',
  };
  return h(
    'div.s-wire',
    attributes,
    way && h('span.s-packet', {'data-key': 'packet ' + moment.number}),
    way && !isStore && h('span.s-label', {'data-refused': isRefused}, step?.label, isRefused && ' ✕ ' + step?.code),
  );
}
