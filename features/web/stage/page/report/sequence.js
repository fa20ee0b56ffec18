// Draws the lanes and arrows of the story. They come laid out, as for the SVG file (views/report/lanes.hpp); all
// lengths here are percentages, so that the style alone fits them to the window.
import {h} from '../view/elements.js';

/** @typedef {Record<'family' | 'group' | 'name', string>} Lane */
/** @typedef {[kind: string, from: number, to: number]} Mark request, rejected, event, work or store, between lanes */

/** @param {Lane[]} lanes */
export function laneHeads(lanes) {
  const heads = lanes.map(({family, group, name}) =>
    h(
      'div.lane-head',
      {'data-family': family, 'title': group && `${group}: ${name}`},
      ['controller', 'kubelet'].includes(family) && h('span.group', null, family),
      h('span.name', null, name),
    ),
  );
  return h('div.lane-heads', {'aria-hidden': 'true'}, h('div.heads', null, heads));
}

/**
 * The part of the diagram beside one sentence.
 * @param {Lane[]} lanes
 * @param {Mark[]} marks
 * @param {string} family of the sentence's actor
 */
export function laneMarks(lanes, marks, family) {
  const middle = (/** @type {number} */ lane) => `${(100 * (lane + 0.5)) / lanes.length}%`;
  const lifelines = lanes.map((_, lane) => h('line.life', {x1: middle(lane), x2: middle(lane), y2: '100%'}));
  const shapes = marks.map(([kind, from, to]) => {
    const y = kind === 'store' ? '68%' : '50%';
    const back = to > from ? -9 : 9;
    const tip = {work: 'M0 -7l7 7l-7 7l-7 -7z', rejected: `M0 -5l${back} 10m0 -10l${-back} 10`}[kind];
    return h(
      'g',
      {'data-kind': kind},
      from !== to && h('line.arrow', {x1: middle(from), x2: middle(to), y1: y, y2: y}),
      from !== to && h('circle', {cx: middle(from), cy: y, r: 3.5}),
      h('svg', {x: middle(to), y}, h('path', {d: tip ?? `M0 0l${back} -5v10z`})),
    );
  });
  return h('span.lanes', {'aria-hidden': 'true', 'data-family': family}, h('svg', null, lifelines, shapes));
}
