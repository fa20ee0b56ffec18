// Inside a pod: its phases as a bar, its kubelet's work, its containers with their logs, and why it is on its node.
/** @import {Card, Container} from '../model/types.js' */
/** @import {PodLife} from '../model/pod_life.js' */
/** @import {Moment} from './moment.js' */
import {partsOf} from '../model/picture.js';
import {PHASES, backOffLeft, lifeOf} from '../model/pod_life.js';
import {counted, spanText} from '../model/words.js';
import {decisionDetails} from './decision.js';
import {h, section} from './elements.js';

const SHOWN_STRETCHES = 12;
const SHOWN_LOGS = 4;

/**
 * @param {PodLife} life
 * @param {number} now
 */
function phaseBar({stretches}, now) {
  const spans = stretches
    .map(({phase, from}, place) => ({phase, took: (stretches[place + 1]?.from ?? now) - from}))
    .slice(-SHOWN_STRETCHES);
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const {phase, took} of spans) sums.set(phase, (sums.get(phase) ?? 0) + took);
  // The present phase may have lasted for hours, and must not squeeze the others.
  const longest = 5 * Math.max(1, ...spans.slice(0, -1).map(({took}) => took));
  return [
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
  ];
}

/**
 * @param {Moment} moment
 * @param {Card} pod
 * @param {PodLife} life
 */
function workList(moment, pod, {deeds}) {
  const containers = pod.containers ?? [];
  const main = containers.filter((container) => !container.init);
  const inits = containers.filter((container) => container.init);
  // A pod that was there before the record has no deeds, but its status shows what must have happened.
  const hasRun = main.some((container) => container.state !== 'waiting' || container.restarts);
  const probes = [...new Set(main.flatMap((container) => container.probes ?? []))];
  const hasStarted = hasRun || ['started', 'ready'].includes(pod.phase ?? '');
  /** @type {[string, string, string, boolean][]} */
  const parts = [
    ['admit', 'Admit', 'the node has room', hasRun],
    ['volumes', 'Volumes', pod.volumes?.join(', ') ?? 'none', hasRun || deeds.has('sandbox')],
    ['sandbox', 'Sandbox', pod.address ?? 'a network of its own', hasRun],
    ['pull', 'Images', [...new Set(containers.map((container) => container.image))].join(', '), hasRun],
    ['init', 'Init', inits.map((container) => container.name).join(', '), hasStarted],
    ['start', 'Containers', main.map((container) => container.name).join(', '), hasStarted],
    ['probe', 'Probes', probes.join(', '), pod.phase === 'ready'],
  ];
  return h(
    'ol.s-work',
    null,
    parts
      .filter(([, , words]) => words)
      .map(([part, title, words, isImplied]) => {
        const deed =
          part === 'start' && inits.length && !hasStarted && !deeds.get(part)?.failed ? undefined : deeds.get(part);
        const isBusy =
          (part === 'pull' && pod.phase === 'pulling' && !deed) || (part === 'init' && pod.phase === 'init');
        const state =
          deed?.failed && pod.phase !== 'ready' ? 'failed' : isBusy ? 'busy' : deed || isImplied ? 'done' : 'open';
        return h(
          'li',
          {'data-state': state, 'data-part': part, 'data-active': deed !== undefined && deed === moment.step},
          h('span.s-tick', {'aria-label': state}, {failed: '✕', busy: '…', done: '✓', open: '○'}[state]),
          h('b', null, title),
          h('span', null, words),
        );
      }),
  );
}

/**
 * @param {Card} pod
 * @param {Container} container
 * @param {number} now
 */
function containerLine(pod, container, now) {
  const {name, state, reason, restarts, ready, backOff} = container;
  const left = backOffLeft({...pod, containers: [container]}, now);
  const words = [
    reason ?? state,
    state === 'running' && (ready ? 'ready' : 'not ready'),
    restarts && counted(restarts, 'restart'),
  ];
  return h(
    'li',
    null,
    h('b', null, name),
    container.init && ' (init)',
    ': ' + words.filter(Boolean).join(', '),
    backOff &&
      left !== undefined &&
      h(
        'div.s-countdown',
        null,
        `The back-off of ${Math.round((backOff[1] - backOff[0]) / 1e6)} s ends in ${left} s.`,
        h('span.s-score', {'--share': (left * 1e6) / (backOff[1] - backOff[0])}),
      ),
  );
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} pod
 */
export function insidePod(moment, key, pod) {
  const life = lifeOf(moment.player.timeline.past(), key, pod.uid);
  return [
    life.stretches.length > 0 && section('Phases', phaseBar(life, moment.now)),
    pod.node && section('The work of the kubelet of ' + pod.node, workList(moment, pod, life)),
    pod.node &&
      section(
        'Containers, as last reported',
        h(
          'ul.s-list',
          null,
          pod.containers?.map((one) => containerLine(pod, one, moment.now)),
        ),
      ),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} pod
 */
function logs({source, answers}, key, pod) {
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
      answers.show('log', {namespace, pod: name, container: container.name}, pod.uid + JSON.stringify(container)),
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
      section(
        `kubeloop explain ${name}, now`,
        moment.answers.show('explain', {namespace, pod: name}, pod.uid + pod.node + pod.nominated),
      ),
  ];
  return [...insidePod(moment, key, pod), ...logs(moment, key, pod), ...explanation];
}
