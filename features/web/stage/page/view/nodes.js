// The lower half of the stage: a few nodes as boxes; more as a map of tiles by zone, with a box for the one that the
// step is about.
/** @import {NodeBox} from '../model/layout.js' */
/** @import {Moment} from './moment.js' */
import {byKey, shareOf} from '../model/layout.js';
import {counted, shortened} from '../model/words.js';
import {fittingName, h, selects} from './elements.js';
import {isHealthy, nodeBox, statusWord} from './node_box.js';
import {phaseSign} from './pod_tile.js';
import {wire} from './wire.js';

const MAX_BOXES = 4;
const MAX_NAMED_TILES = 12;
const SHOWN_SIGNS = 5; // of the pods on a tile
const MAP_AREA = 220; // square rem that the tiles may take

/**
 * @param {Moment} moment
 * @param {NodeBox} node
 * @param {boolean} isNamed
 * @param {boolean} isInFocus
 */
function tile(moment, node, isNamed, isInFocus) {
  const verdict = moment.verdicts?.get(node.name);
  const pods = counted(node.pods.length, 'pod');
  const state = node.isSilent ? 'silent' : statusWord(node);
  const points = verdict?.points === undefined ? '' : `${verdict.points}${verdict.wins ? ' ★' : ' points'}`;
  const words = verdict?.reason ? '✕ rejected' : points || (isHealthy(node) ? pods : '! ' + state);
  const signs = isNamed
    ? node.pods
        .toSorted(byKey)
        .slice(0, SHOWN_SIGNS)
        .map(({card}) => phaseSign(card.phase))
    : [];
  return h(
    'button.s-tile',
    {
      ...selects(node.key),
      'tabindex': isNamed ? undefined : -1, // the keyboard finds them by name, in the panel
      'title': `${node.name}: ${state}, ${pods}${verdict?.reason ? '; ' + verdict.reason : ''}`,
      'data-active': isInFocus,
      'data-refused': Boolean(verdict?.reason),
      'data-ill': !isHealthy(node),
      '--share': Math.max(shareOf(node, node.card), node.pods.length / (node.card?.pods || Infinity)).toFixed(2),
    },
    isNamed && [fittingName(node.name), h('span', null, shortened(words, 13)), h('span.s-signs', null, signs)],
  );
}

/**
 * The node that the viewer has opened, else that of the step, else the first.
 * @param {Moment} moment
 */
function nodeInFocus({layout: {nodes}, picture, selected, about, route, verdicts}) {
  const winner = [...(verdicts ?? [])].find(([, verdict]) => verdict.wins)?.[0];
  const names = [selected, about].flatMap((key) => [key.replace(/^nodes\//, ''), picture.get(key)?.node]);
  for (const name of [...names, route.name, winner]) {
    const node = name && nodes.find((one) => one.name === name);
    if (node) return node;
  }
  return nodes[0];
}

/** @param {Moment} moment */
function nodeMap(moment) {
  const all = moment.layout.nodes;
  const focus = nodeInFocus(moment);
  /** @type {Map<string, NodeBox[]>} */
  const zones = new Map();
  for (const node of all) zones.get(node.card?.zone ?? '')?.push(node) ?? zones.set(node.card?.zone ?? '', [node]);
  const isNamed = all.length <= MAX_NAMED_TILES;
  const side = Math.max(0.2, Math.min(1.8, Math.sqrt(MAP_AREA / all.length) - 0.06));
  const map = h(
    'div.s-zones',
    {'data-named': isNamed, '--tile': side.toFixed(2) + 'rem'},
    [...zones.keys()].sort().map((zone) => {
      const nodes = zones.get(zone) ?? [];
      return h(
        'section.s-zone',
        {'data-key': zone, '--count': nodes.length},
        h(
          'h3',
          null,
          zone && 'zone ' + shortened(zone, 20),
          zone && !isNamed && ' · ',
          !(zone && isNamed) && counted(nodes.length, 'node'),
        ),
        h(
          'div.s-tiles',
          null,
          nodes.map((node) => tile(moment, node, isNamed, node === focus)),
        ),
      );
    }),
  );
  return [h('div.s-map', null, wire(moment, 'below', false), map), nodeBox(moment, focus, true)];
}

/** @param {Moment} moment */
export function nodes(moment) {
  const all = moment.layout.nodes;
  if (all.length === 0) return h('div.s-nodes', null, h('p.s-faint', null, 'The cluster has no node.'));
  if (all.length > MAX_BOXES) return h('div.s-nodes', {'data-map': true}, nodeMap(moment));
  return h(
    'div.s-nodes',
    null,
    all.map((node) => nodeBox(moment, node, all.length < MAX_BOXES)),
  );
}
