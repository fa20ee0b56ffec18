// The scheduler's decision about a pod in full: which filter has refused which node, and the points of each plugin.
/** @import {Decision, Scored} from '../model/types.js' */
import {counted, shortened} from '../model/words.js';
import {h, list, section} from './elements.js';

const SHOWN_SCORES = 2; // side by side; the bars have all

/** @param {Decision} decision */
function refusals(decision) {
  const items = (decision.filtered ?? []).map(({node, count, plugin, reason}) => [
    h('b', null, '✕ ' + (node ?? counted(count ?? 0, 'node'))),
    ' ' + reason,
    plugin && h('span.s-faint', null, ` (${plugin})`),
  ]);
  return list('ul.s-list', items);
}

/** @param {Scored[]} scores */
function pointsTable(scores) {
  const points = (/** @type {Scored} */ one, /** @type {string} */ plugin) =>
    (one.plugins[plugin]?.score ?? 0) * (one.plugins[plugin]?.weight ?? 0);
  const best = scores.slice(0, SHOWN_SCORES);
  const plugins = Object.keys(scores[0].plugins);
  const differs = (/** @type {string} */ plugin) => best.some((one) => points(one, plugin) !== points(best[0], plugin));
  return h(
    'table.s-table.s-points',
    null,
    h(
      'tr',
      null,
      h('th', {scope: 'col'}, 'plugin'),
      best.map((one) => h('th', {scope: 'col', title: one.node}, shortened(one.node, 9))),
    ),
    plugins.map((plugin) =>
      h(
        'tr',
        {'data-differs': differs(plugin)},
        h(
          'th',
          {scope: 'row'},
          plugin.split(/(?=[A-Z])/).flatMap((word) => [word, h('wbr', null)]),
        ),
        best.map((one) => h('td', null, points(one, plugin))),
      ),
    ),
  );
}

/**
 * @param {Decision} decision
 * @param {boolean} isScored
 */
export function decisionDetails(decision, isScored) {
  const isChosen = (/** @type {Scored} */ {node}) => Number(node === decision.selected);
  const scores = isScored ? (decision.scores ?? []).toSorted((a, b) => isChosen(b) - isChosen(a)) : [];
  return [
    section(
      `Filters: ${decision.feasible} of ${counted(decision.nodes, 'node')} left`,
      decision.filtered ? refusals(decision) : h('p', null, 'No filter rejects a node.'),
    ),
    scores.length > 0 &&
      section(
        'Scores',
        h(
          'div.s-bars',
          null,
          scores.flatMap(({node, total}) => [
            h('span', null, node, node === decision.selected && ' ★'),
            h('span.s-score', {'--share': total / (scores[0].total || 1)}),
            h('span', null, total),
          ]),
        ),
        pointsTable(scores),
        h(
          'p.s-faint',
          null,
          'Each plugin gives up to 100 points, times its weight. ' +
            'By default, a node gets more the emptier it would stay.',
        ),
      ),
  ];
}
