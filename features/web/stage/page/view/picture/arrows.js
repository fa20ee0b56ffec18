// The arrows of the picture: from who acts to what it acts on, from a Service to its pods, and the way of a
// request. They are drawn over a scene that the browser has laid out, and run in the gaps between its rows.
/** @import {Shot} from './pieces.js' */
import {endpointsOf, policiesOf} from '../../model/traffic.js';
import {h} from '../elements.js';

/** @typedef {[number, number]} Point */
/** @typedef {Record<'left' | 'top' | 'right' | 'bottom', number>} Box */

const MOST_ARROWS = 16; // of one actor or Service

/**
 * A line through the points, with round corners.
 * @param {Point[]} points
 * @param {number} radius
 */
function roundedPath(points, radius) {
  const towards = (/** @type {Point} */ [x, y], /** @type {Point} */ [x2, y2]) => {
    const share = Math.min(0.5, radius / (Math.hypot(x2 - x, y2 - y) || 1));
    return `${(x + (x2 - x) * share).toFixed(1)} ${(y + (y2 - y) * share).toFixed(1)}`;
  };
  return points
    .map((point, place) => {
      const [before, after] = [points[place - 1], points[place + 1]];
      if (!before || !after) return (before ? 'L' : 'M') + point.join(' ');
      return `L${towards(point, before)}Q${point.join(' ')} ${towards(point, after)}`;
    })
    .join('');
}

/**
 * It leaves and arrives vertically, and runs across at the height `level`.
 * @param {string} kind deed, watch, traffic, guarded, unready or request
 * @param {string} tone "stopped" ends in a cross
 * @param {Point} from
 * @param {number} level
 * @param {Point} to
 * @param {number} size of its head
 */
function arrow(kind, tone, [x1, y1], level, [x2, y2], size) {
  const isStopped = tone === 'stopped';
  const end = y2 - Math.sign(y2 - level) * size;
  const line = roundedPath(
    [
      [x1, y1],
      [x1, level],
      [x2, level],
      [x2, end],
    ],
    size,
  );
  const arm = size * 0.7;
  const head = isStopped
    ? `M${x2 - arm} ${end - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`
    : `M${x2 - arm} ${end}h${2 * arm}L${x2} ${y2}z`;
  return h(
    'g',
    {'data-arrow': kind, 'data-tone': tone},
    h('path.s-shaft', {d: line}),
    (kind === 'traffic' || kind === 'request') && h('path.s-dots', {d: line}),
    h(isStopped ? 'path.s-cross' : 'path.s-head', {d: head}),
  );
}

/** @param {Box} box */
function middleOf({left, right}) {
  return Math.round((left + right) / 2);
}

class Measure {
  /**
   * @param {HTMLElement} scene
   * @param {Shot['homes']} homes
   */
  constructor(scene, homes) {
    this.homes = homes;
    this.scene = scene;
    this.outer = scene.getBoundingClientRect();
    this.em = parseFloat(getComputedStyle(scene).fontSize);
    const things = [...scene.querySelectorAll('[data-thing]:not([data-absent])')];
    this.things = new Map(things.map((thing) => [thing.getAttribute('data-thing'), thing]));
  }

  /**
   * In whole pixels, from the corner of the scene.
   * @param {Element} element
   * @returns {Box}
   */
  box(element) {
    const {left, top, right, bottom} = element.getBoundingClientRect();
    const x = (/** @type {number} */ at) => Math.round(at - this.outer.left);
    const y = (/** @type {number} */ at) => Math.round(at - this.outer.top);
    return {left: x(left), top: y(top), right: x(right), bottom: y(bottom)};
  }

  /**
   * Those that stand for the objects, each once.
   * @param {string[]} keys
   */
  elements(keys) {
    return [...new Set(keys.flatMap((key) => this.things.get(this.homes.get(key) ?? '') ?? []))].slice(0, MOST_ARROWS);
  }

  /** @param {string} key */
  thing(key) {
    return this.elements([key]).map((element) => this.box(element))[0];
  }
}

/**
 * Moves words within their row, to the middle of a box.
 * @param {Measure} measure
 * @param {string} selector of the words
 * @param {Box | undefined} anchor
 */
function placeWords(measure, selector, anchor) {
  const words = measure.scene.querySelector(selector);
  if (!(words instanceof HTMLElement) || !words.parentElement || !anchor) return;
  const lane = measure.box(words.parentElement);
  const left = middleOf(anchor) - words.offsetWidth / 2 - lane.left;
  words.style.marginLeft = Math.max(0, Math.min(lane.right - lane.left - words.offsetWidth - 3, left)) + 'px';
}

/**
 * @param {Measure} measure
 * @param {string} kind
 * @param {Element} words on the arrow, or the record from which it leads on
 * @param {Element} target
 * @param {string} tone
 */
function arrowTo(measure, kind, words, target, tone) {
  const {em, scene} = measure;
  const [from, to] = [measure.box(words), measure.box(target)];
  // Straight if the widths allow it. The left of a pod is for the lines of its Service.
  const x = Math.round(Math.min(to.right - em, Math.max(to.left + 4 * em, middleOf(from))));
  const start = Math.round(Math.min(from.right - em * 0.6, Math.max(from.left + em * 0.6, x)));
  const own = words.closest('.s-node');
  if (own) {
    const isBelow = own !== target && own.contains(target);
    return isBelow && arrow(kind, tone, [start, from.top], from.top - em * 0.4, [x, to.bottom + 3], em * 0.6);
  }
  // An arrow to a ReplicaSet ends at its Deployment, right above it.
  const top = measure.box(target.closest('.s-thing') ?? target).top - 3;
  const way = target.closest('.s-node') && scene.querySelector('.s-way');
  const level = way ? measure.box(way).top + em * 0.7 : from.bottom + em * 0.3;
  return arrow(kind, tone, [way && kind === 'watch' ? middleOf(from) : start, from.bottom], level, [x, top], em * 0.6);
}

/**
 * Between the words and the nearer edge of the API server.
 * @param {Measure} measure
 * @param {Element} words
 * @param {Element} server
 * @param {Shot['frame']} frame
 */
function arrowAtServer(measure, words, server, {mark, single}) {
  const [own, hub, size] = [measure.box(words), measure.box(server), measure.em * 0.65];
  const [x, isAbove] = [middleOf(own), own.top < hub.top];
  const [near, far] = isAbove ? [own.bottom, hub.top + (mark.response ? size : 0)] : [own.top, hub.bottom];
  if (single?.route.way === 'from') return arrow('watch', mark.tone, [x, far], far, [x, near], size);
  return arrow('deed', mark.response ? 'stopped' : mark.tone, [x, near], near, [x, far], size);
}

/**
 * @param {Measure} measure
 * @param {Shot} shot
 */
function deedArrows(measure, {frame, records}) {
  const {targets, mark, single, step} = frame;
  const [server, record] = ['.s-hub', '.s-record'].map((selector) => measure.scene.querySelector(selector));
  const all = [...measure.scene.querySelectorAll('.s-deed')];
  if (all.length === 0 || !server || step.kind === 'filter' || step.kind === 'score') return [];
  // A rejected request gets no further than the API server.
  const endsAtServer = single?.route.way && (step.kind !== 'write' || all[0].closest('.s-node') || !targets.length);
  if (mark.response || endsAtServer) return [arrowAtServer(measure, all[0], server, frame)];
  const recorded = new Set(records);
  const direct = [...measure.elements(targets.filter((key) => !recorded.has(key))), ...(record ? [record] : [])];
  // Among all steps, the kubelet's watch is a step of its own.
  const watched = single ? [] : measure.elements(records);
  return [
    ...all.flatMap((words) => direct.map((target) => arrowTo(measure, 'deed', words, target, mark.tone))),
    ...watched.map((target) => record && arrowTo(measure, 'watch', record, target, mark.tone)),
  ];
}

/**
 * @param {Measure} measure
 * @param {Shot['frame']} frame
 * @param {string} service
 * @param {number} place among the Services, each of which has its lines at another height
 */
function serviceArrows(measure, {picture, request}, service, place) {
  const from = measure.thing(service);
  if (!from) return [];
  const {em} = measure;
  const own = request?.service === service ? request : undefined;
  const endpoints = endpointsOf(picture, service);
  if (own?.pod) endpoints.set(own.pod, true);
  const nodes = measure.scene.querySelector('.s-nodes');
  const level = from.bottom + ((nodes ? measure.box(nodes).top : 0) - from.bottom) * (0.35 + (place % 3) * 0.22);
  // Those that are not ready first, so that the others cover them where they share a line.
  const lines = new Map([...endpoints].map((endpoint) => [measure.homes.get(endpoint[0]), endpoint]));
  const arrows = [...lines.values()]
    .slice(0, MOST_ARROWS)
    .sort((a, b) => Number(a[1]) - Number(b[1]))
    .flatMap(([pod, isReady]) => {
      const to = measure.thing(pod);
      if (!to) return [];
      const isStopped = !isReady || own?.fate === 'refused' || own?.pod === pod;
      const untested = policiesOf(picture, pod).length > 0 ? 'guarded' : 'traffic';
      const kind = !isReady ? 'unready' : own && (!own.pod || own.pod === pod) ? 'request' : untested;
      const start = Math.round(middleOf(from) - 2 * em);
      const end = Math.round(to.left + 2 * em);
      return arrow(kind, isStopped ? 'stopped' : 'ok', [start, from.bottom], level, [end, to.top - 2], em * 0.6);
    });
  const client = own && measure.thing(own.from);
  if (!client) return arrows;
  const tone = own.fate === 'arrives' ? 'ok' : 'bad';
  const end = Math.round(from.right - 2 * em);
  return [
    ...arrows,
    arrow('request', tone, [middleOf(client), client.top], level + em * 0.6, [end, from.bottom + 2], em * 0.6),
  ];
}

/**
 * @param {HTMLElement} scene
 * @param {Shot} shot
 */
export function arrowsOf(scene, shot) {
  const {frame} = shot;
  const measure = new Measure(scene, shot.homes);
  const [actor, record] = ['.s-actors [data-active]', '.s-record'].map((selector) => scene.querySelector(selector));
  placeWords(measure, '.s-lane .s-deed', actor ? measure.box(actor) : measure.thing(frame.targets[0]));
  placeWords(measure, '.s-binding', record ? measure.box(record) : undefined);
  const services = [...shot.homes.keys()].filter((key) => key.startsWith('services/')).sort();
  return [
    ...services.flatMap((service, place) => serviceArrows(measure, frame, service, place)),
    ...deedArrows(measure, shot),
  ];
}
