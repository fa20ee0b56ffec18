// Inside a pod: its phases as a bar, its kubelet's work, its containers with their logs, and why it is on its node.
/** @import {Card, Container} from '../model/types.js' */
/** @import {PodLife} from '../model/pod_life.js' */
/** @import {Moment} from './moment.js' */
import {partsOf} from '../model/picture.js';
import {PHASES, lifeOf, workOf} from '../model/pod_life.js';
import {counted, spanText} from '../model/words.js';
import {decisionDetails} from './decision.js';
import {h, list, section} from './elements.js';
import {tick} from './signs.js';

const SHOWN_STRETCHES = 12;
const SHORTEST_STRETCH = 10_000; // microseconds
const SHOWN_LOGS = 4;

/**
 * @param {PodLife} life
 * @param {number} now
 */
function phaseBar({stretches}, now) {
  const spans = stretches
    .map(({phase, from}, place) => ({phase, took: (stretches[place + 1]?.from ?? now) - from}))
    .filter(({took}) => took >= SHORTEST_STRETCH)
    .slice(-SHOWN_STRETCHES);
  if (spans.length === 0) return undefined;
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const {phase, took} of spans) sums.set(phase, (sums.get(phase) ?? 0) + took);
  // The present phase may have lasted for hours, and must not squeeze the others.
  const longest = 5 * Math.max(SHORTEST_STRETCH, ...spans.slice(0, -1).map(({took}) => took));
  return section('Where its time went', [
    h(
      'div.s-phases',
      {'aria-hidden': 'true'},
      spans.map(({phase, took}) =>
        h('span', {'data-phase': phase, '--share': Math.min(1, Math.max(0, took) / longest)}, PHASES[phase][0]),
      ),
    ),
    h(
      'p.s-faint',
      null,
      [...sums].map(([phase, took]) => `${PHASES[phase][0]}\u00a0${PHASES[phase][1]} ${spanText(took)}`).join(' · '),
    ),
  ]);
}

/**
 * @param {Moment} moment
 * @param {Card} pod
 * @param {PodLife} life
 */
function workList(moment, pod, life) {
  return h(
    'ol.s-work',
    null,
    workOf(pod, life).map(({part, title, words, state, deed}) =>
      h(
        'li',
        {'data-state': state, 'data-part': part, 'data-active': deed !== undefined && deed === moment.step},
        tick(state),
        h('b', null, title),
        h('span', null, words),
      ),
    ),
  );
}

/**
 * @param {Container} container
 * @param {number} now
 */
function containerLine({name, init, state, reason, restarts, ready, backOff: [from, until] = [0, 0]}, now) {
  const left = Math.ceil((until - Math.max(now, from)) / 1e6);
  const words = [
    reason ?? state,
    state === 'running' && (ready ? 'ready' : 'not ready'),
    restarts && counted(restarts, 'restart'),
  ];
  return [
    h('b', null, name),
    init && ' (init)',
    ': ' + words.filter(Boolean).join(', '),
    left > 0 &&
      h(
        'div.s-countdown',
        null,
        `The back-off of ${Math.round((until - from) / 1e6)} s ends in ${left} s.`,
        h('span.s-score', {'--share': (left * 1e6) / (until - from)}),
      ),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} pod
 */
export function insidePod(moment, key, pod) {
  const life = lifeOf(moment.player.timeline.past(), key, pod.uid);
  const containers = (pod.containers ?? []).map((one) => containerLine(one, moment.now));
  return [
    pod.node && section('The work of the kubelet of ' + pod.node, workList(moment, pod, life)),
    phaseBar(life, moment.now),
    pod.node && section('Containers, as last reported', list('ul.s-list', containers)),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} pod
 */
export function logs({source, answers}, key, pod) {
  const {namespace, name} = partsOf(key);
  const begun = (pod.containers ?? []).filter(
    (container) => container.state !== 'waiting' || container.restarts || container.backOff,
  );
  if (begun.length && pod.readsSecret)
    return [
      section('Log', h('p', null, 'This pod reads a Secret, which it might print. Only kubectl logs has its log.')),
    ];
  return begun.slice(-SHOWN_LOGS).map((container) => {
    const recorded = source.logs?.[key]?.[container.name];
    if (!source.ask)
      return (
        recorded &&
        section(`Log of ${container.name}, at the end of the run`, h('pre.s-output', {tabindex: 0}, recorded))
      );
    return section(
      `Log of ${container.name}, now`,
      answers.show('log', {namespace, pod: name, container: container.name}),
    );
  });
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} pod
 */
export function podDetails(moment, key, pod) {
  const {namespace, name} = partsOf(key);
  const {decision} = lifeOf(moment.player.timeline.past(), key, pod.uid);
  const explanation = [
    ...(decision ? decisionDetails(decision, true) : []),
    moment.source.ask &&
      section('What the scheduler says now', moment.answers.show('explain', {namespace, pod: name})),
  ];
  return [...insidePod(moment, key, pod), ...logs(moment, key, pod), ...explanation];
}
