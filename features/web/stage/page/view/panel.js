// The panel beside the stage, with its tabs.
/** @import {Problems} from '../model/types.js' */
/** @import {Content} from './elements.js' */
/** @import {Moment} from './moment.js' */
import {PHASES} from '../model/pod_life.js';
import {entriesOf, severityOf} from '../model/problems.js';
import {sideOf} from '../model/route.js';
import {button, h, list, section} from './elements.js';
import {objectDetails} from './object_details.js';
import {problemList, problemsOf} from './problems.js';
import {phaseSign} from './signs.js';
import {stepDetails} from './step_details.js';

const LISTED_AROUND = 40; // steps before and after the present one
const LEGEND = [
  'A solid arrow leads from who acts to the object in the API server.',
  'A dashed arrow is an event of a watch, or a wait.',
  'The bar of a node fills up with what its pods request.',
  'Where there are many, like nodes and like pods share a box, which counts them.',
  'A line with dots leads from a Service to a pod that gets its requests; without dots, a NetworkPolicy decides.',
];
const KEYS = [
  ['Space', 'play or pause'],
  ['← →', 'one step'],
  ['PgUp PgDn', 'ten steps'],
  ['Home End', 'beginning, end'],
  ['[ ]', 'previous, next chapter'],
  ['+ -', 'faster, slower'],
  ['C', 'to the cause'],
  ['F', 'follow this pod'],
  ['A', 'all steps, or the short story'],
  ['H', 'heartbeats'],
  ['P', 'problems'],
  ['O', 'open this object'],
  ['/', 'find by name'],
  ['Esc', 'back to the step'],
];

/**
 * @typedef {object} PanelState
 * @property {string} tab problems, step, object, list, keys or lab
 * @property {boolean} isChosen by the viewer; until then, it shows the problems while there are any
 * @property {string} view of an object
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
  const phases = Object.entries(PHASES).map(([phase, [, words]]) => [phaseSign(phase), ' ' + words]);
  return [
    section('Between the components', list('ul.s-list', LEGEND)),
    section('Pods', list('ul.s-legend', phases)),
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
 * @param {Problems | undefined} problems
 * @returns {Content[]}
 */
function body(moment, {tab, searched, view, lab}, problems) {
  if (tab === 'problems') return problemList(moment, problems);
  if (tab === 'lab' && lab) return lab();
  if (tab === 'object') return objectDetails(moment, searched, view);
  if (tab === 'list') return [stepList(moment)];
  const hasDetails = tab === 'step' && moment.step && !['remark', 'answer'].includes(moment.step.kind);
  return hasDetails ? stepDetails(moment) : legend();
}

/**
 * @param {Moment} moment
 * @param {PanelState} chosen
 * @param {boolean} isSeen
 */
export function panel(moment, chosen, isSeen) {
  const {source, player, step} = moment;
  // The short story has the whole width, until the viewer asks for details.
  if (player.choice.isShort && chosen.tab === 'step') return undefined;
  // In a lab, to find the cause is the learner's task.
  const isLab = source.isLive && !source.act;
  const isUntouched = source.isLive && player.stops.length === 0;
  const isWanted = chosen.tab === 'problems' || !(isLab || isUntouched);
  const problems = isSeen && isWanted ? problemsOf(moment, '') : undefined;
  const count = entriesOf(problems?.objects ?? []).filter((entry) => severityOf(entry) === 'error').length;
  const isIdle = source.isLive ? player.mode === 'live' && step?.kind !== 'refusal' : player.isAtEnd;
  const state =
    count > 0 && isIdle && chosen.tab === 'step' && !chosen.isChosen ? {...chosen, tab: 'problems'} : chosen;
  const tabs = [
    ...(state.lab ? [['lab', 'Lab']] : []),
    ['problems', count > 0 ? `Problems ${count}` : 'Problems'],
    ...(player.choice.isShort ? [] : [['step', 'Step']]),
    ['list', 'List'],
    ['object', 'Object'],
    ...(player.choice.isShort ? [['step', '✕ Close']] : []),
  ];
  // Another key makes another element, which is not scrolled.
  const key = state.tab + (state.tab === 'step' ? moment.number : state.tab === 'object' ? moment.selected : '');
  return h(
    'aside.s-panel',
    {'aria-label': 'Details', 'data-unasked': chosen.tab === 'step' && !chosen.isChosen},
    h(
      'div.s-tabs',
      null,
      tabs.map(([tab, name]) =>
        button('tab', tab, name, {
          'data-key': tab,
          'data-alarm': tab === 'problems' && count > 0,
          'aria-pressed': String(tab === state.tab),
        }),
      ),
    ),
    state.problem && h('p.s-problem', {role: 'alert'}, state.problem),
    h(
      'div.s-details',
      {'data-key': state.tab === 'object' ? 'object' : key, 'tabindex': 0},
      ...body(moment, state, problems),
    ),
  );
}
