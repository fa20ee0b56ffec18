// What pods, nodes and other objects share in the picture.
/** @import {Entry} from '../../model/layout.js' */
/** @import {Frame, Story} from '../../model/story.js' */
/** @import {Revision} from '../../model/revisions.js' */
/** @import {Timer} from '../../model/timers.js' */
/** @import {Request} from '../../model/traffic.js' */
/** @import {Source} from '../../model/types.js' */
/** @import {Attributes} from '../elements.js' */
import {MOST_NAMED_NODES, MOST_NAMED_PODS} from '../../model/groups.js';
import {revisionsIn, tallyOf} from '../../model/revisions.js';
import {sideOf} from '../../model/route.js';
import {bearerOfRemark} from '../../model/story.js';
import {shareLeft} from '../../model/timers.js';
import {lengthText, shortened} from '../../model/words.js';
import {h} from '../elements.js';

const MOST_SINGLED_OUT = 2; // of the objects that a step is about; more stay in their groups
const SHOWN_BACK_OFFS = 8;
const LONGEST_TAG = 200;
/** @type {Record<string, string>} */
const FATES = {arrives: '✓ arrives', refused: '✕ is dropped', fails: '✕ fails', lost: '✕ is lost'};

/**
 * All that is needed to draw one frame.
 * @param {Story} story
 * @param {Frame} frame
 * @param {Source} source
 */
export function shotOf(story, frame, source) {
  const {picture, gone, targets, request, single, step} = frame;
  /** @type {Entry[]} in the order of the cast */
  const drawn = [];
  for (const key of story.cast.keys()) {
    const card = picture.get(key) ?? gone.get(key);
    if (card) drawn.push({key, card});
  }
  const groupsNodes = drawn.filter(({card}) => card.kind === 'Node').length > MOST_NAMED_NODES;
  const isPhysical = sideOf(frame.actor).side === 'kubelet' || /^node-(stops|starts)$/.test(step.moment?.facts.rule);
  const isOutside = (/** @type {string} */ key) =>
    !story.cast.has(key) || key.startsWith('nodes/') || (picture.get(key) ?? gone.get(key))?.node;
  const isStored = !frame.mark.response && step.kind !== 'ask' && step.kind !== 'gate';
  const few = targets.length <= MOST_SINGLED_OUT ? targets : [];
  const pods = drawn.filter(({card}) => card.phase);
  return {
    story,
    frame,
    source,
    groupsNodes,
    groupsPods: groupsNodes || story.mostPods > MOST_NAMED_PODS,
    targets: new Set(targets),
    named: new Set([...few, request?.from ?? '', request?.pod ?? '', single?.selected ?? '', single?.followed ?? '']),
    records: frame.actor && !isPhysical && isStored ? targets.filter(isOutside) : [],
    // The pods of a deleted ReplicaSet keep its revision.
    revisions: new Map([...revisionsIn(story.cast), ...revisionsIn(picture)]),
    owners: [...new Set([...story.cast.values()].flatMap((card) => (card.phase && !card.mirror && card.owner) || []))],
    byUid: new Map([...story.cast, ...picture].map(([key, card]) => [card.uid, {key, card}])),
    podsByNode: Map.groupBy(pods, ({card}) => card.node),
    timers: Map.groupBy(frame.timers, ({about}) => about),
    tally: tallyOf(picture),
    /** @type {Map<string, string>} for the key of each object that is drawn, that of the box which stands for it */
    homes: new Map(),
  };
}

/** @typedef {ReturnType<typeof shotOf>} Shot */

/**
 * Arrows find an object, or a group of them, by these attributes, and a click opens it.
 * @param {Shot} shot
 * @param {string[]} keys
 * @returns {Attributes}
 */
export function standsFor({frame, targets, homes}, ...keys) {
  const [key] = keys;
  for (const member of keys) homes.set(member, key);
  return {
    'data-key': key,
    'data-thing': key,
    'data-count': keys.length > 1 && keys.length,
    'data-do': 'select',
    'data-with': key,
    'data-target': keys.some((member) => targets.has(member)) && frame.mark.tone,
    'data-gone': frame.gone.has(key),
    'data-absent': !frame.picture.has(key) && !frame.gone.has(key),
  };
}

/** @param {Revision | undefined} revision */
export function revisionBadge(revision) {
  return revision && h('span.s-revision', {'data-colour': revision.colour}, 'rev ' + revision.number);
}

/**
 * @param {string[]} texts
 * @param {string} [kind]
 */
export function tags(texts, kind) {
  const tag = (/** @type {string} */ text) =>
    h('span.s-tag', {'data-kind': kind, 'title': text}, shortened(text, LONGEST_TAG));
  return texts.length > 0 && h('span.s-tags', {'data-key': 'tags ' + kind}, texts.map(tag));
}

/**
 * Of several, it shows the one that ends next.
 * @param {Frame} frame
 * @param {Timer[]} timers
 */
function timerBar({now, next}, timers) {
  const ends = timers.toSorted((a, b) => a.until - b.until);
  const timer = ends.find(({until}) => until > now) ?? ends[0];
  const last = ends[ends.length - 1].until - now;
  const left = shareLeft(timer, now);
  const range = last > timer.until - now + 1e6 ? ' to ' + lengthText(last / 1e6) : '';
  const length = lengthText(timer.seconds);
  return h(
    'span.s-timer',
    {'data-key': 'timer ' + timer.name, 'data-over': left === 0},
    h(
      'span.s-timer-words',
      null,
      h('span', null, `${timer.name} ${length}`),
      h('b', null, left === 0 ? 'is over' : `${lengthText(left * timer.seconds)}${range} left`),
    ),
    h('span.s-timer-bar', null, h('span', {'data-key': now, '--left': left, '--next': shareLeft(timer, next)})),
  );
}

/**
 * The back-offs so far, as bars that grow.
 * @param {Shot} shot
 * @param {string} key
 */
function backOffs({story, frame}, key) {
  const past = story.timers.filter(({about, name, from}) => about === key && name === 'back-off' && from <= frame.now);
  const longest = Math.max(...past.map(({seconds}) => seconds));
  const bar = (/** @type {Timer} */ {seconds}) =>
    h('span', null, h('i', {'--share': seconds / longest}), seconds + 's');
  return past.length > 1 && h('span.s-back-offs', null, past.slice(-SHOWN_BACK_OFFS).map(bar));
}

/**
 * The timers of the object or the group, why it is not well, and the words of a step without an actor.
 * @param {Shot} shot
 * @param {string[]} keys
 */
export function waitsAndNote(shot, ...keys) {
  const {notes, gone, mark} = shot.frame;
  const note = notes.get(keys[0]);
  const timers = keys.flatMap((key) => (gone.has(key) ? [] : (shot.timers.get(key) ?? [])));
  const hasRemark = keys.includes(bearerOfRemark(shot.story, shot.frame) ?? '') && mark.label !== note;
  return [
    ...[...Map.groupBy(timers, ({name}) => name).values()].map((like) => timerBar(shot.frame, like)),
    keys.length === 1 && backOffs(shot, keys[0]),
    note && h('span.s-note', null, note),
    hasRemark && h('span.s-remark', null, mark.label),
  ];
}

/** @param {Request} request */
export function fate(request) {
  return h(
    'span.s-fate',
    {'data-fate': request.fate},
    `request to ${request.to} ${FATES[request.fate]}`,
  );
}

/**
 * The words on the arrow of the step.
 * @param {Frame} frame
 */
export function deed({mark, step}) {
  return h(
    'span.s-deed',
    {'data-tone': mark.tone, 'data-key': 'deed ' + step.t + mark.label},
    mark.label,
    mark.response && h('span.s-response', null, ' ✕ ' + mark.response),
  );
}
