// The phases of the pods as bars over time.
/** @import {Page} from './page.js' */
import {PHASES} from '../model/pod_life.js';
import {counted} from '../model/words.js';
import {h} from '../view/elements.js';
import {clockText} from './run.js';

const PODS_AT_ONCE = 60;
const MILESTONES = /** @type {const} */ (['scheduled', 'pulled', 'started', 'ready']);

/** @typedef {Record<typeof MILESTONES[number] | 'created' | 'deleted', number | null>} Times */
/** @typedef {Times & {key: number, node: string, phases?: [string, number][]}} Pod */
/** @typedef {{first: number, end: number, share: (time: number) => number}} Scale */

/**
 * About five marks at round numbers.
 * @param {Scale} scale
 */
function axis({first, end, share}) {
  const rough = (end - first) / 6;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const ticks = [];
  for (let time = Math.ceil(first / step) * step; share(time) <= 0.94; time += step)
    ticks.push(h('span.tick', {'--from': share(time)}, Number((time / 1e6).toPrecision(6)) + ' s'));
  return [h('span.out-of-sight', null, 'Phases over time'), h('span.marks', {'aria-hidden': 'true'}, ticks)];
}

/**
 * @param {Page} page
 * @param {Pod} pod
 * @param {Scale} scale
 */
function podRow(page, pod, {end, share}) {
  const {phases = [], created, deleted} = pod;
  const bars = phases.map(([phase, from], index) => {
    const until = phases[index + 1]?.[1] ?? deleted ?? end;
    const title = `${PHASES[phase][1]}: ${clockText(from)} to ${clockText(until)}`;
    return h('span.phase', {'data-phase': phase, title, '--from': share(from), '--to': share(until)});
  });
  const times = MILESTONES.map((name) => {
    const time = pod[name];
    return h('td.number', {'data-label': name}, time === null || created === null ? '–' : clockText(time - created));
  });
  const key = page.run.keys[pod.key];
  const name = h('a.pod-name', {href: page.link('object/' + key)}, key.slice('pods/'.length));
  const gone = deleted !== null && `, gone at ${clockText(deleted)}`;
  const node = h('span.pod-node', null, `on ${pod.node || 'no node'}`, gone);
  const track = h('td.track-cell', null, h('div.track', null, bars));
  return h('tr', {'data-key': key}, h('th', {scope: 'row'}, name, node), track, times);
}

/**
 * @param {Page} page
 * @param {Pod[]} pods
 */
export function podsTable(page, pods) {
  if (pods.length === 0) return h('p.quiet', null, 'Nothing here matches the filter.');
  const times = pods
    .flatMap((pod) => [pod.created, ...(pod.phases ?? []).map(([, time]) => time), pod.deleted])
    .filter((time) => time !== null);
  const first = Math.min(...times);
  const last = Math.max(first + 1, ...times);
  const end = last + (last - first) * 0.04 + 1;
  const scale = {first, end, share: (/** @type {number} */ time) => (time - first) / (end - first)};
  const body = h('tbody', null);
  const more = h('button.more', {onclick: addRows});
  function addRows() {
    const shown = body.childElementCount;
    body.append(...pods.slice(shown, shown + PODS_AT_ONCE).map((pod) => podRow(page, pod, scale)));
    more.hidden = body.childElementCount === pods.length;
    more.textContent = 'Show more of the other ' + counted(pods.length - body.childElementCount, 'pod');
  }
  addRows();
  const legend = Object.entries(PHASES).map(([phase, [, words]]) =>
    h('li', null, h('span.swatch', {'data-phase': phase, 'aria-hidden': 'true'}), words),
  );
  const heads = MILESTONES.map((name) => h('th.number', {scope: 'col'}, name));
  const head = h('tr', null, h('th', {scope: 'col'}, 'pod'), h('th.axis', {scope: 'col'}, axis(scale)), heads);
  const caption = `From ${clockText(first)} to ${clockText(last)}. The times are those since the pod was created.`;
  return h(
    'div',
    null,
    h('ul.legend', null, legend),
    h('table.pods', null, h('caption', null, caption), h('thead', null, head), body),
    more,
    page.run.podsLeftOut > 0 && h('p.note', null, counted(page.run.podsLeftOut, 'more pod') + ' are not on this page.'),
  );
}
