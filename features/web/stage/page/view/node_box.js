// One node as a box: its kubelet and its container runtime, its pods by their requests, and the scheduler's verdict.
/** @import {NodeBox} from '../model/layout.js' */
/** @import {NodeVerdict} from '../model/pod_life.js' */
/** @import {Moment} from './moment.js' */
import {byKey, shareOf} from '../model/layout.js';
import {cpuText, memoryText, shortened} from '../model/words.js';
import {fittingName, h, selects} from './elements.js';
import {podTile} from './pod_tile.js';
import {wire} from './wire.js';

/** @type {[number, string][]} up to how many pods */
const DENSITIES = [
  [2, 'roomy'],
  [4, 'named'],
  [30, 'signs'],
];
const MAX_DRAWN_PODS = 120;
const RUNTIME_PARTS = ['sandbox', 'pull', 'start', 'stop', 'hook'];

/** @param {NodeVerdict} verdict */
function verdictLine({reason, points, share, wins}) {
  if (reason) return h('p.s-verdict', {'data-key': 'refused', 'title': reason}, '✕ ' + shortened(reason, 56));
  if (points === undefined)
    return h('p.s-verdict', {'data-key': 'fits'}, wins ? '★ the only one that fits' : '✓ the pod fits');
  return h(
    'div.s-verdict',
    {'data-key': 'scored', 'data-wins': wins},
    h('span', null, `${points} points`, wins && ' ★ chosen'),
    h('span.s-score', {'--share': share}),
  );
}

/**
 * @param {Moment} moment
 * @param {NodeBox} node
 * @param {boolean} isActing
 */
function machinery(moment, node, isActing) {
  const usesRuntime = isActing && RUNTIME_PARTS.includes(moment.step?.part ?? '');
  return h(
    'div.s-machinery',
    {'data-side': 'kubelet'},
    h('span.s-chip', {'data-active': isActing, 'data-off': node.isSilent}, node.isSilent ? 'kubelet ✕' : 'kubelet'),
    h('span.s-call', {'data-active': usesRuntime, 'aria-hidden': 'true'}, usesRuntime ? '➜' : '–'),
    h('span.s-chip', {'data-active': usesRuntime}, 'runtime'),
  );
}

/**
 * @param {Moment} moment
 * @param {NodeBox} node
 * @param {boolean} isWide
 */
function tank(moment, node, isWide) {
  const pods = node.pods.toSorted(byKey).slice(0, MAX_DRAWN_PODS);
  const density = DENSITIES.slice(isWide ? 0 : 1).find(([most]) => pods.length <= most)?.[1] ?? 'dots';
  return h(
    'div.s-tank',
    {'data-density': density, '--share': shareOf(node, node.card)},
    pods.map((entry) => podTile(moment, entry, density, shareOf(entry.card, node.card))),
  );
}

/**
 * The worse of what kubectl shows; the panel has all of it.
 * @param {NodeBox} node
 */
export function statusWord({status}) {
  return status === 'Ready,SchedulingDisabled' ? 'cordoned' : status.split(',')[0];
}

/** @param {NodeBox} node */
export function isHealthy(node) {
  return node.status === 'Ready' && !node.isSilent;
}

/**
 * @param {Moment} moment
 * @param {NodeBox} node
 * @param {boolean} isWide
 */
export function nodeBox(moment, node, isWide) {
  const {card, name} = node;
  const isActing = moment.route.side === 'kubelet' && moment.route.name === name;
  const verdict = moment.verdicts?.get(name);
  const status = statusWord(node);
  const taints = card?.taints ?? [];
  return h(
    'section.s-node',
    {
      'data-key': node.key,
      'data-side': 'kubelet',
      'data-active': isActing || moment.about === node.key,
      'data-refused': Boolean(verdict?.reason),
      'data-silent': node.isSilent,
    },
    wire(moment, 'below', isActing),
    h(
      'h2.s-title',
      null,
      h('button', {...selects(node.key), title: name}, fittingName(name)),
      h(
        status === 'Ready' ? 'span.s-faint' : 'span.s-alarm',
        null,
        status === 'Ready' && isWide ? 'node, Ready' : status,
      ),
    ),
    verdict ? verdictLine(verdict) : machinery(moment, node, isActing),
    tank(moment, node, isWide),
    h(
      'p.s-meter',
      null,
      h('span', null, `${cpuText(node.cpu)} of ${cpuText(card?.cpu ?? 0)} CPU`),
      taints.length > 0
        ? h('span.s-alarm', {title: taints.join('\n')}, taints.length > 1 ? taints.length + ' taints' : 'tainted')
        : isWide && h('span', null, `${memoryText(node.memory)} of ${memoryText(card?.memory ?? 0)}`),
    ),
  );
}
