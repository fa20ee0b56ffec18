// What pods, nodes and other objects share in the picture of the short story.
/** @import {Frame, Story} from '../../model/story.js' */
/** @import {Revision} from '../../model/revisions.js' */
/** @import {Timer} from '../../model/timers.js' */
/** @import {Request} from '../../model/traffic.js' */
/** @import {Attributes} from '../elements.js' */
import {bearerOfRemark} from '../../model/story.js';
import {shareLeft} from '../../model/timers.js';
import {lengthText, shortened} from '../../model/words.js';
import {h} from '../elements.js';

const SHOWN_BACK_OFFS = 8;
const LONGEST_TAG = 96;
/** @type {Record<string, string>} */
const FATES = {arrives: '✓ arrives', refused: '✕ is dropped', fails: '✕ fails', lost: '✕ is lost'};

/**
 * @typedef {object} Shot all that is needed to draw one frame
 * @property {Story} story
 * @property {Frame} frame
 * @property {Map<string, Revision>} revisions
 */

/**
 * Arrows find an object by these attributes, and a click opens it.
 * @param {Shot} shot
 * @param {string} key
 * @returns {Attributes}
 */
export function standsFor({frame}, key) {
  return {
    'data-key': key,
    'data-thing': key,
    'data-do': 'select',
    'data-with': key,
    'data-target': frame.targets.includes(key) && frame.mark.tone,
    'data-gone': frame.gone.has(key),
    'data-absent': !frame.picture.has(key) && !frame.gone.has(key),
  };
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
 * @param {Frame} frame
 * @param {Timer} timer
 */
function timerBar({now, next}, timer) {
  const left = shareLeft(timer, now);
  const length = lengthText(timer.seconds);
  return h(
    'span.s-timer',
    {'data-key': 'timer ' + timer.name, 'data-over': left === 0},
    h(
      'span.s-timer-words',
      null,
      h('span', null, `${timer.name} ${length}`),
      h('b', null, left === 0 ? 'is over' : lengthText(left * timer.seconds) + ' left'),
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
 * The object's timers, why it is not well, and the words of a step without an actor.
 * @param {Shot} shot
 * @param {string} key
 */
export function waitsAndNote(shot, key) {
  const {timers, notes, gone, mark} = shot.frame;
  const note = notes.get(key);
  return [
    ...timers.filter(({about}) => about === key && !gone.has(key)).map((timer) => timerBar(shot.frame, timer)),
    backOffs(shot, key),
    note && h('span.s-note', null, note),
    bearerOfRemark(shot.story, shot.frame) === key && mark.label !== note && h('span.s-remark', null, mark.label),
  ];
}

/** @param {Request} request */
export function fate(request) {
  return h(
    'span.s-fate',
    {'data-fate': request.fate},
    `request to ${shortened(request.to, 40)} ${FATES[request.fate]}`,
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
