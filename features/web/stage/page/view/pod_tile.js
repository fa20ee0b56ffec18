// A pod as it is drawn in the queue and on a node.
/** @import {Entry} from '../model/layout.js' */
/** @import {Revision} from '../model/revisions.js' */
/** @import {Card} from '../model/types.js' */
/** @import {Moment} from './moment.js' */
import {cellOf, shortName} from '../model/picture.js';
import {PHASES, backOffLeft, lifeOf, workOf} from '../model/pod_life.js';
import {revisionOf} from '../model/revisions.js';
import {cpuText, shortened} from '../model/words.js';
import {fittingName, h, selects} from './elements.js';

/** @type {Record<string, string>} by the part of the pod's life */
const DEED_WORDS = {
  admit: 'is accepted',
  volumes: 'gets its volumes',
  sandbox: 'gets its sandbox',
  pull: 'gets its image',
  start: 'is started',
  hook: 'its hook runs',
};
/** @type {Record<string, string>} */
const TICKS = {failed: '✕', busy: '…', done: '✓', open: '○'};
/** @type {Record<string, string>} */
const DRAWN_PARTS = {volumes: 'volumes', sandbox: 'sandbox', pull: 'image', start: 'container'};

/** @param {string | undefined} phase */
export function phaseSign(phase) {
  return h('span.s-sign', {'data-phase': phase, 'aria-hidden': 'true'}, PHASES[phase ?? '']?.[0]);
}

/** @param {Revision | undefined} revision */
export function revisionBadge(revision) {
  return revision && h('span.s-revision', {'data-colour': revision.colour}, 'rev ' + revision.number);
}

/** @param {string} state of a piece of work */
export function tick(state) {
  return h('span.s-tick', {'role': 'img', 'aria-label': state}, TICKS[state]);
}

/**
 * @param {Card} pod
 * @param {number} now
 */
function phaseWords(pod, now) {
  const left = backOffLeft(pod, now);
  if (pod.victim === 'PreemptionByScheduler') return pod.deleting ? 'victim, leaving' : 'victim';
  if (pod.phase === 'waiting' && pod.nominated) return 'nominated: ' + pod.nominated;
  if (pod.phase === 'waiting') return pod.held ?? (pod.cpu ? `asks for ${cpuText(pod.cpu)} CPU` : '');
  if (pod.phase !== 'blocked') return PHASES[pod.phase ?? '']?.[1] ?? '';
  if (left !== undefined) return `back-off: ${left} s`;
  const status = cellOf(pod, 'STATUS');
  return ['Pending', 'ContainerCreating', 'Running'].includes(status) ? PHASES.blocked[1] : status;
}

/**
 * What its kubelet has built of the pod so far.
 * @param {Moment} moment
 * @param {Entry} entry
 */
function builtParts({player, step}, {key, card}) {
  const work = workOf(card, lifeOf(player.timeline.past(), key, card.uid)).filter(({part}) => part in DRAWN_PARTS);
  return h(
    'span.s-built',
    null,
    work.map(({part, state, deed}) =>
      h(
        'span',
        {'data-state': state, 'data-active': deed !== undefined && deed === step},
        tick(state),
        DRAWN_PARTS[part],
      ),
    ),
  );
}

/**
 * @param {Moment} moment
 * @param {Entry} entry
 * @param {string} density of its node: roomy, named, or any other for only its sign
 * @param {number} [share] of the node
 */
export function podTile(moment, {key, card}, density, share) {
  const {followed} = moment.player.choice;
  const name = shortName(key);
  const deed = key === moment.about && !moment.step?.failed && DEED_WORDS[moment.step?.part ?? ''];
  const words = deed || phaseWords(card, moment.now);
  const isNamed = density === 'roomy' || density === 'named';
  const revision = revisionOf(moment.revisions, card);
  const isBeingBuilt = ['preparing', 'pulling', 'init', 'blocked', 'started'].includes(card.phase ?? '');
  return h(
    'button.s-pod',
    {
      ...selects(key),
      'data-phase': card.phase,
      'data-colour': revision?.colour,
      'data-active': key === moment.about,
      'data-victim': card.victim === 'PreemptionByScheduler',
      'data-aside': followed !== '' && key !== followed,
      'aria-label': !isNamed && `pod ${name}, ${words}`,
      'title': `${name}: ${words}`,
      '--share': share,
    },
    phaseSign(card.phase),
    isNamed && [
      fittingName(name),
      h('span.s-pod-state', null, card.node && revisionBadge(revision), shortened(words, 26)),
    ],
    density === 'roomy' && key === moment.about && isBeingBuilt && builtParts(moment, {key, card}),
  );
}
