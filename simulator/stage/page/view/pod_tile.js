// A pod as it is drawn in the queue and on a node.
/** @import {Entry} from '../model/layout.js' */
/** @import {Card} from '../model/types.js' */
/** @import {Moment} from './moment.js' */
import {cellOf, shortName} from '../model/picture.js';
import {PHASES, backOffLeft} from '../model/pod_life.js';
import {fittingName, h, selects} from './elements.js';

/** @param {Card} pod */
export function phaseSign(pod) {
  return h('span.s-sign', {'data-phase': pod.phase, 'aria-hidden': 'true'}, PHASES[pod.phase ?? '']?.[0]);
}

/**
 * @param {Card} pod
 * @param {number} now
 */
export function phaseWords(pod, now) {
  const left = backOffLeft(pod, now);
  if (pod.victim === 'PreemptionByScheduler') return pod.deleting ? 'victim, terminating' : 'victim of preemption';
  if (pod.phase === 'waiting' && pod.nominated) return 'nominated: ' + pod.nominated;
  if (pod.phase !== 'blocked') return PHASES[pod.phase ?? '']?.[1] ?? '';
  if (left !== undefined) return `back-off: ${left} s`;
  const status = cellOf(pod, 'STATUS');
  return ['Pending', 'ContainerCreating', 'Running'].includes(status) ? PHASES.blocked[1] : status;
}

/**
 * @param {Moment} moment
 * @param {Entry} entry
 * @param {boolean} isNamed or it has only its sign
 * @param {number} [share] of the node
 */
export function podTile(moment, {key, card}, isNamed, share) {
  const {followed} = moment.player.choice;
  const name = shortName(key);
  const words = phaseWords(card, moment.now);
  return h(
    'button.s-pod',
    {
      ...selects(key),
      'data-phase': card.phase,
      'data-active': key === moment.about,
      'data-victim': card.victim === 'PreemptionByScheduler',
      'data-aside': followed !== '' && key !== followed,
      'aria-label': `pod ${name}, ${words}`,
      'title': `${name}: ${words}`,
      '--share': share,
    },
    phaseSign(card),
    isNamed && [fittingName(name), (card.node || card.nominated) && h('span.s-pod-state', null, words)],
  );
}
