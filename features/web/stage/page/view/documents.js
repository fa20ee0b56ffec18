// The history, the YAML, the Events and the logs of any object. The last three are of a running cluster as they are
// now, and of a recording at the step.
/** @import {Card} from '../model/types.js' */
/** @import {Content} from './elements.js' */
/** @import {Moment} from './moment.js' */
import {byKey} from '../model/layout.js';
import {partsOf, shortName} from '../model/picture.js';
import {endpointsOf} from '../model/traffic.js';
import {counted} from '../model/words.js';
import {h, section} from './elements.js';
import {logs} from './pod_details.js';
import {diffLines} from './step_details.js';

const SHOWN_WRITES = 100;

/**
 * The writes of the object up to this step, the latest first. Heartbeats have no diff, and are left out.
 * @param {Moment} moment
 * @param {string} key
 */
export function pastWrites({player}, key) {
  const writes = [...player.timeline.past()].filter(
    (step) => step.kind === 'write' && step.sets && key in step.sets && (step.diff || !step.quiet),
  );
  return [
    ...writes
      .slice(0, SHOWN_WRITES)
      .map((step) => section(`Revision ${step.rev}`, h('p', null, step.text), step.diff && diffLines(step.diff))),
    writes.length > SHOWN_WRITES &&
      h('p.s-faint', null, `and ${counted(writes.length - SHOWN_WRITES, 'earlier write')}`),
    writes.length === 0 && h('p.s-faint', null, 'No write of it is recorded up to this step.'),
  ];
}

/**
 * The latest revision that the viewer has passed. Events are written a little after what they tell, so all that comes
 * before the next stop counts for them.
 * @param {Moment} moment
 * @param {boolean} isForEvents
 */
function revisionAt({player: {timeline, stops, index, isAtEnd}}, isForEvents) {
  const end = isForEvents ? stops[index + 1] : timeline.place;
  if (isAtEnd) return Infinity;
  return timeline.steps.reduce(
    (latest, {kind, rev = 0}, number) => (number < end && kind === 'write' ? Math.max(latest, rev) : latest),
    0,
  );
}

/**
 * @param {Moment} moment
 * @param {string} key
 */
function yaml(moment, key) {
  if (moment.source.ask) return [section('YAML, now', moment.answers.show('yaml', {key}))];
  const states = moment.player.timeline.steps.at(-1)?.documents?.yaml[key] ?? [];
  const present = revisionAt(moment, false);
  const [revision, text] = states.findLast(([number]) => number <= present) ?? states[0] ?? [];
  if (!text) return [h('p', null, 'To keep this page small, its YAML was not recorded.')];
  const title = `YAML of revision ${revision}${(revision ?? 0) > present ? ', which comes later' : ''}`;
  return [section(title, h('pre.s-output', {'tabindex': 0, 'data-route': 'yaml'}, text))];
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} card
 */
function events(moment, key, card) {
  if (moment.source.ask) return [section('Events, now', moment.answers.show('events', {key}))];
  const all = moment.player.timeline.steps.at(-1)?.documents?.events ?? {};
  // The Events of a node may have its name in place of its UID.
  const ids = [card.uid, card.kind === 'Node' ? partsOf(key).name : card.uid];
  const present = revisionAt(moment, true);
  const own = [...new Set(ids)].flatMap((id) => (Object.hasOwn(all, id) ? all[id] : [])).sort(([a], [b]) => a - b);
  const text = own.flatMap(([revision, line]) => (revision <= present ? line : [])).join('\n');
  return [
    section('Events, up to this step', h('pre.s-output', {'tabindex': 0, 'data-route': 'events'}, text || '(none)')),
  ];
}

/**
 * Those of the object's own pod, or else of one that it owns, serves or runs: preferably one that is not ready.
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} card
 */
function podLogs(moment, key, card) {
  const all = [...moment.picture].map(([other, its]) => ({key: other, card: its}));
  const owners = new Set([
    card.uid,
    ...all.filter((entry) => entry.card.owner === card.uid).map((entry) => entry.card.uid),
  ]);
  const served = endpointsOf(moment.picture, key);
  const pods = all
    .filter((entry) => entry.card.phase)
    .filter(
      (pod) =>
        pod.key === key ||
        owners.has(pod.card.owner ?? '') ||
        served.has(pod.key) ||
        key === 'nodes/' + pod.card.node,
    )
    .sort(byKey);
  const pod = pods.find((entry) => entry.card.phase !== 'ready') ?? pods[0];
  if (!pod) return [h('p', null, 'Only pods have logs, and this object has no pod.')];
  const shown = logs(moment, pod.key, pod.card).filter(Boolean);
  return [
    pod.key !== key &&
      h('p', null, `Of the pod ${shortName(pod.key)}${pods.length > 1 ? `, one of ${pods.length}` : ''}:`),
    ...shown,
    shown.length === 0 && h('p', null, moment.source.ask ? 'No container has started.' : 'No log was recorded.'),
  ];
}

/** @type {Record<string, (moment: Moment, key: string, card: Card) => Content[]>} by the name of its button */
export const DOCUMENTS = {History: pastWrites, YAML: yaml, Events: events, Logs: podLogs};
