// The panel beside the stage, with its tabs.
/** @import {Content} from './elements.js' */
/** @import {Moment} from './moment.js' */
import {PHASES} from '../model/pod_life.js';
import {sideOf} from '../model/route.js';
import {button, h, section} from './elements.js';
import {objectDetails} from './object_details.js';
import {stepDetails} from './step_details.js';

const LISTED_AROUND = 40; // steps before and after the present one
const KEYS = [
  ['Space', 'play or pause'],
  ['← →', 'one step'],
  ['PgUp PgDn', 'ten steps'],
  ['Home End', 'beginning, end'],
  ['+ -', 'faster, slower'],
  ['C', 'to the cause'],
  ['F', 'follow this pod'],
  ['H', 'heartbeats'],
  ['O', 'open this object'],
  ['/', 'find by name'],
  ['Esc', 'back to the step'],
];

/**
 * @typedef {object} PanelState
 * @property {string} tab step, object, list, keys or lab
 * @property {string} searched
 * @property {string} problem of the last button
 * @property {(() => Content[]) | undefined} lab
 */

/** @param {Moment} moment */
function stepList({player}) {
  const from = Math.max(0, player.index - LISTED_AROUND);
  return h(
    'ol.s-steps',
    null,
    player.stops.slice(from, player.index + LISTED_AROUND).map((number, place) => {
      const step = player.timeline.at(number);
      const isPresent = from + place === player.index;
      return h(
        'li',
        {'data-key': number, 'data-side': sideOf(step?.actor ?? '').side},
        h(
          'button',
          {'data-do': 'go', 'data-with': from + place, 'data-active': isPresent, 'aria-current': isPresent && 'step'},
          h('span.s-faint', null, from + place + 1),
          h('span', null, step?.text),
        ),
      );
    }),
  );
}

function legend() {
  return [
    section(
      'Between the components',
      h(
        'ul.s-list',
        null,
        h('li', null, 'A solid arrow is a request to the API server.'),
        h('li', null, 'A dashed arrow is an event of a watch.'),
        h('li', null, 'A node fills up with what its pods request.'),
      ),
    ),
    section(
      'Pods',
      h(
        'ul.s-legend',
        null,
        Object.entries(PHASES).map(([phase, [sign, words]]) =>
          h('li', null, h('span.s-sign', {'data-phase': phase}, sign), ' ' + words),
        ),
      ),
    ),
    section(
      'Keys',
      h(
        'dl.s-keys',
        null,
        KEYS.flatMap(([keys, words]) => [h('dt', null, keys), h('dd', null, words)]),
      ),
    ),
  ];
}

/**
 * @param {Moment} moment
 * @param {PanelState} state
 * @returns {Content[]}
 */
function body(moment, {tab, searched, lab}) {
  if (tab === 'lab' && lab) return lab();
  if (tab === 'object') return objectDetails(moment, searched);
  if (tab === 'list') return [stepList(moment)];
  const hasDetails = tab === 'step' && moment.step && (moment.step.kind !== 'remark' || moment.step.about);
  return hasDetails && moment.step?.kind !== 'remark' ? stepDetails(moment) : legend();
}

/**
 * @param {Moment} moment
 * @param {PanelState} state
 */
export function panel(moment, state) {
  const tabs = [
    ...(state.lab ? [['lab', 'Lab']] : []),
    ['step', 'This step'],
    ['list', 'All steps'],
    ['object', 'Object'],
  ];
  // Another key makes another element, which is not scrolled.
  const key = state.tab + (state.tab === 'step' ? moment.number : state.tab === 'object' ? moment.selected : '');
  return h(
    'aside.s-panel',
    {'aria-label': 'Details'},
    h(
      'div.s-tabs',
      null,
      tabs.map(([tab, name]) => button('tab', tab, name, {'data-key': tab, 'aria-pressed': String(tab === state.tab)})),
    ),
    state.problem && h('p.s-problem', {role: 'alert'}, state.problem),
    h('div.s-details', {'data-key': state.tab === 'object' ? 'object' : key, 'tabindex': 0}, ...body(moment, state)),
  );
}
