// The objects that the picture shows in the API server.
/** @import {Card} from '../../model/types.js' */
/** @import {Census} from '../../model/revisions.js' */
/** @import {Shot} from './pieces.js' */
import {cellOf, shortName} from '../../model/picture.js';
import {policyWords} from '../../model/policy_words.js';
import {censusOf, labelsOfRevision, revisionOf} from '../../model/revisions.js';
import {counted} from '../../model/words.js';
import {h, selects} from '../elements.js';
import {revisionBadge, standsFor, tags, waitsAndNote} from './pieces.js';
import {colourOfOwner} from './pod.js';

const SHOWN_COLUMNS = [
  'STATUS',
  'READY',
  'COMPLETIONS',
  'ALLOWED DISRUPTIONS',
  'TARGETS',
  'REQUEST',
  'LIMIT',
  'ACTIVE',
];
const MOST_PIPS = 16;
const MOST_DISTINCT_ROWS = 8;
const MOST_CHART_COLUMNS = 48;

/**
 * A square for each pod of the owner, and an empty one for each that it wants and lacks. Many are counted.
 * @param {Shot} shot
 * @param {Card} owner
 */
function pips({frame, revisions, tally}, {uid, replicas = 0}) {
  const [count, ready] = tally[uid] ?? [0, 0];
  if (Math.max(replicas, count) > MOST_PIPS) return h('span.s-tally', null, `has ${count}, ${ready} ready`);
  const pods = [...frame.picture.values()].filter((card) => card.phase && card.owner === uid && !card.deleting);
  const pip = (/** @type {Card | undefined} */ pod) =>
    h('i', {'data-state': pod?.phase ?? 'missing', 'data-colour': pod && revisionOf(revisions, pod)?.colour});
  pods.sort((a, b) => Number(b.phase === 'ready') - Number(a.phase === 'ready') || (a.uid < b.uid ? -1 : 1));
  const length = Math.max(replicas, count);
  return h(
    'span.s-pips',
    null,
    Array.from({length}, (_, place) => pip(pods[place])),
  );
}

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} set
 */
function replicaSetRow(shot, key, set) {
  const revision = revisionOf(shot.revisions, set);
  return h(
    'button.s-set.s-object',
    {...standsFor(shot, key), 'data-colour': revision?.colour, 'title': 'ReplicaSet ' + shortName(key)},
    h(
      'span.s-set-line',
      null,
      revisionBadge(revision),
      h('span.s-minor', null, 'ReplicaSet'),
      set.images?.join(', '),
    ),
    h(
      'span.s-set-line',
      null,
      h('b', null, shot.frame.gone.has(key) ? 'gone' : 'wants ' + set.replicas),
      pips(shot, set),
      tags(labelsOfRevision(shot.story.cast, set.uid), 'label'),
    ),
    waitsAndNote(shot, key),
  );
}

/**
 * Beside the chart: the words for each limit, at the height of its line, and the key with the present numbers.
 * @param {Census} census
 * @param {Card} deployment
 * @param {number} top the number of pods at the upper edge of the chart
 */
function chartLabels({pods, ready}, {most, least, traits}, top) {
  // With minReadySeconds, a pod is available later than it is Ready.
  const word = traits?.some((trait) => trait.startsWith('minReadySeconds')) ? 'Ready' : 'available';
  return h(
    'span.s-limits',
    {'--most': (most ?? 0) / top, '--least': (least ?? 0) / top},
    most !== undefined && h('span.s-most', null, 'at most ' + counted(most, 'pod')),
    least !== undefined && h('span.s-least', null, `at least ${least} available`),
    h(
      'span.s-chart-key',
      null,
      h('span.s-pips', null, h('i', {'data-state': 'ready'})),
      h('b', null, `${ready} ${word}`),
      h('span.s-pips', null, h('i', null)),
      h('b', null, `${pods - ready} not`),
    ),
  );
}

/**
 * The pods of a rollout so far, from left to right, with a column for each change, between the lines of its limits.
 * @param {Census[]} censuses of the whole story
 * @param {number} past how many of them are shown
 * @param {Card} deployment
 */
function rolloutChart(censuses, past, deployment) {
  const top = Math.max(1, ...censuses.map(({pods, most = 0}) => Math.max(pods, most)));
  const stride = Math.ceil(censuses.length / MOST_CHART_COLUMNS);
  const isDense = top > MOST_DISTINCT_ROWS;
  const blocks = (/** @type {Census['parts'][0]} */ {colour, isReady, count}) =>
    Array.from({length: isDense ? 1 : count}, () =>
      h('i', {'data-colour': colour, 'data-ready': isReady, '--count': count}),
    );
  const column = (/** @type {Census} */ {parts, most, least}, /** @type {number} */ place) =>
    (place % stride === 0 || place === past - 1) &&
    h(
      'span.s-column',
      null,
      place < past && parts.flatMap(blocks),
      (place < past ? [most, least] : [deployment.most, deployment.least]).map(
        (limit) => limit !== undefined && h('u', {'--at': limit / top}),
      ),
    );
  return h(
    'span.s-rollout',
    null,
    h('span.s-chart-title', null, h('b', null, 'Pods over time'), ' (Terminating ones do not count)'),
    h(
      'span.s-chart',
      {'--rows': top, 'data-dense': isDense, 'aria-hidden': 'true'},
      censuses.map(column),
    ),
    chartLabels(censuses[past - 1] ?? {parts: [], pods: 0, ready: 0}, deployment, top),
  );
}

/**
 * The status of a workload follows its pods a moment later, so the pods themselves are counted.
 * @param {Shot} shot
 * @param {Card} card
 */
function stateWords({frame: {picture}, tally}, card) {
  if (card.deleting) return 'Terminating';
  if (card.kind === 'Deployment') return `${card.replicas} wanted, ${censusOf(picture, card, tally).ready} ready`;
  const columns = SHOWN_COLUMNS.filter(
    (column) => cellOf(card, column) && !(column === 'READY' && card.replicas !== undefined),
  );
  const words = (/** @type {string} */ column) =>
    (column === 'STATUS' ? '' : column.toLowerCase() + ' ') + cellOf(card, column);
  return columns.slice(0, 2).map(words).join(' · ');
}

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} card
 */
function objectBox(shot, key, card) {
  const {story, frame} = shot;
  const sets = [...story.cast].filter(([, set]) => set.kind === 'ReplicaSet' && set.owner === card.uid);
  const state = frame.gone.has(key) ? 'gone' : stateWords(shot, card);
  const images = sets.flatMap(([, set]) => set.images ?? []);
  const traits = (card.traits ?? []).filter((trait) => !images.includes(trait) && !/^\d+ replica/.test(trait));
  const colour = colourOfOwner(shot, card.uid);
  const censuses = story.rollouts.get(key);
  return h(
    'div.s-thing',
    {...standsFor(shot, key), 'data-colour': colour, 'data-deleting': card.deleting},
    h(
      'button.s-thing-head.s-object',
      selects(key),
      h('span.s-minor', null, card.kind),
      h('b.s-name', null, shortName(key)),
      h('span.s-thing-state', null, state),
    ),
    tags(card.kind === 'NetworkPolicy' ? traits.map(policyWords) : traits, 'trait'),
    colour &&
      h(
        'span.s-set-line',
        null,
        card.replicas !== undefined && h('b', null, 'wants ' + card.replicas),
        pips(shot, card),
      ),
    sets.length > 0 &&
      h(
        'div.s-sets',
        null,
        sets.map(([set, first]) => replicaSetRow(shot, set, frame.picture.get(set) ?? frame.gone.get(set) ?? first)),
        censuses && rolloutChart(censuses, frame.counted.get(key) ?? 0, card),
      ),
    waitsAndNote(shot, key),
  );
}

/** @param {Shot} shot */
export function objectBoxes(shot) {
  const {story, frame} = shot;
  const owners = new Set([...story.cast.values()].map(({uid}) => uid));
  const objects = [...story.cast].filter(
    ([, {kind, phase, owner}]) =>
      !['Node', 'Service'].includes(kind) && !phase && !(kind === 'ReplicaSet' && owners.has(owner ?? '')),
  );
  return objects.map(([key, first]) => objectBox(shot, key, frame.picture.get(key) ?? frame.gone.get(key) ?? first));
}
