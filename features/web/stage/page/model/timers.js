// The waits of a story as timers: what is waited for, on which object, and from when until when. Pure.
/** @import {Picture, Step, Wait} from './types.js' */
import {OFF, cellOf} from './picture.js';

const SECOND = 1e6;
/** @type {Record<string, string>} by the rule; all other waits are back-offs */
const NAMES = {'toleration': 'toleration', 'no-heartbeat': 'no heartbeat'};

/**
 * @typedef {object} Timer
 * @property {string} about the key of the object
 * @property {string} name
 * @property {number} seconds its length
 * @property {number} from
 * @property {number} until
 * @property {Step} [step] that tells of its beginning; earlier steps of the same instant do not show it
 */

/**
 * Of a Go duration such as "1m30s".
 * @param {string} text
 */
function secondsIn(text) {
  /** @type {Record<string, number>} */
  const units = {h: 3600, m: 60, s: 1, ms: 0.001};
  return [...String(text).matchAll(/([\d.]+)(ms|[hms])/g)].reduce(
    (sum, [, n, unit]) => sum + Number(n) * units[unit],
    0,
  );
}

/**
 * @param {string} about
 * @param {string} name
 * @param {number} seconds
 * @param {number} from
 * @returns {Timer}
 */
function timerFrom(about, name, seconds, from) {
  return {about, name, seconds, from, until: from + seconds * SECOND};
}

/**
 * The timers that a step begins, or that it shows to have run out.
 * @param {Step} step
 * @param {Step[]} steps all of the story
 * @param {Picture} picture at that step
 * @returns {Timer[]}
 */
function timersOfStep(step, steps, picture) {
  const {t, moment, about = ''} = step;
  if (!moment) return [];
  const {kind, keys, facts, reason, until} = moment;
  if (kind === 'terminating' && about.startsWith('pods/') && facts.grace > 0) {
    // Most pods stop at once. The grace period matters where the story tells of a signal or a hook.
    const told = new Set(steps.flatMap((one) => (one.t >= t && one.moment?.kind === 'kubelet' ? one.moment.keys : [])));
    const stopping = keys.filter((key) => told.has(key));
    return stopping.map((key) => ({...timerFrom(key, 'grace period', facts.grace, t), step}));
  }
  if (kind === 'kubelet' && facts.name === 'pre-stop-begins' && until)
    return keys.map((key) => ({...timerFrom(key, 'preStop hook', (until - t) / SECOND, t), step}));
  if (kind === 'condition' && reason.rule === 'no-heartbeat') {
    const seconds = secondsIn(reason.grace);
    const stopOf = (/** @type {string} */ key) =>
      steps.findLast((other) => other.t <= t && other.about === key && other.moment?.facts.rule === 'node-stops');
    return keys.map((key) => ({
      about: key,
      name: NAMES[reason.rule],
      seconds,
      from: stopOf(key)?.t ?? t - seconds * SECOND,
      until: t,
      step: stopOf(key),
    }));
  }
  const deadline = picture.get(about)?.deadline;
  if (kind === 'condition' && facts.why === 'ProgressDeadlineExceeded' && deadline) {
    // The controller notices it a second or two late.
    const change = steps.findLast((other) => other.t <= t && other.about === about && other.moment?.kind === 'changed');
    return [
      {about, name: 'progress deadline', seconds: deadline, from: t - (deadline + 2) * SECOND, until: t, step: change},
    ];
  }
  return [];
}

/**
 * @param {{step: Step, picture: Picture}[]} frames
 * @param {Wait[]} waits
 * @returns {Timer[]} in the order of their beginnings
 */
export function timersOf(frames, waits) {
  const steps = frames.map(({step}) => step);
  return [
    ...waits.map(({rule, ...wait}) => ({
      ...wait,
      name: NAMES[rule] ?? 'back-off',
      step: steps.find(({t, moment}) => t === wait.from && moment?.kind === 'wait' && moment.keys.includes(wait.about)),
    })),
    ...frames.flatMap(({step, picture}) => timersOfStep(step, steps, picture)),
  ].sort((a, b) => a.from - b.from);
}

/**
 * The waits that single steps have begun, as long as their cause is in the picture, and the back-offs of containers.
 * @param {Iterable<Step>} past the latest first
 * @param {Picture} picture
 * @param {number} now
 */
export function runningTimers(past, picture, now) {
  /** @type {Timer[]} */
  const timers = [];
  for (const {about = '', t, wait} of past) {
    const card = wait && picture.get(about);
    if (!card || card.deleting) continue;
    const holds = card.phase
      ? picture.get('nodes/' + card.node)?.taints?.some((taint) => taint.endsWith('NoExecute'))
      : picture.has(OFF + about) && !picture.has(OFF + 'controller-manager') && /^Ready/.test(cellOf(card, 'STATUS'));
    if (holds) timers.push({...wait, about, name: NAMES[wait.rule], from: Math.min(t, now)});
  }
  for (const [about, {containers = []}] of picture) {
    for (const [from, until] of containers.flatMap(({backOff}) => (backOff ? [backOff] : [])))
      timers.push({about, name: 'back-off', seconds: (until - from) / SECOND, from: Math.min(from, now), until});
  }
  return timers.sort((a, b) => a.from - b.from);
}

/**
 * Those that run now, and those that have run out since the step before. Of each kind, an object shows the latest.
 * @param {Timer[]} timers
 * @param {number} before the time of the step before
 * @param {number} now
 */
export function timersAt(timers, before, now) {
  const shown = timers.filter(({from, until}) => from <= now && until > before);
  return [...new Map(shown.map((timer) => [timer.about + ' ' + timer.name, timer])).values()];
}

/**
 * From 1 down to 0.
 * @param {Timer} timer
 * @param {number} now
 */
export function shareLeft({from, until}, now) {
  return Math.max(0, Math.min(1, (until - now) / (until - from || 1)));
}
