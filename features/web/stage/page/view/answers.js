// Asks a running cluster for what the panel shows, and keeps the answers. Any change of the cluster may change any
// answer, so it renews those that are shown. A forgotten tab costs the cluster nothing, and its answers say their age.
/** @import {Answer, Source} from '../model/types.js' */
/** @import {Timeline} from '../model/timeline.js' */
import {lengthText} from '../model/words.js';
import {button, h} from './elements.js';

const MAX_ANSWERS = 50;
const SHORTEST_PAUSE = 2000; // ms between two refreshes of one answer
const PAUSE_FACTOR = 10; // or so many times as long as the last one took
const IDLE = 10 * 60 * 1000; // ms without input, after which nothing is refreshed
// These are microseconds of the cluster's time.
const SETTLING = 3e6; // a change may take so long to have its effect, which is no step
const RECHECK = 5e6; // logs and waits go on without a step too
const OLD = 10e6;

/**
 * @typedef {object} Kept
 * @property {Answer} answer
 * @property {number} at when that was asked for
 * @property {number | undefined} change the time of the latest step that was known then
 * @property {number} changeSeenAt
 * @property {number} pausedUntil
 * @property {boolean} isExpired
 */

export class Answers {
  /**
   * @param {Source} source
   * @param {() => void} changed
   * @param {Timeline} timeline
   */
  constructor(source, changed, timeline) {
    this.source = source;
    this.changed = changed;
    this.timeline = timeline;
    /** @type {Map<string, Kept>} */
    this.known = new Map();
    this.activeAt = performance.now();
  }

  get now() {
    return this.source.now?.() ?? Date.now() * 1000;
  }

  /**
   * @param {string} route
   * @param {Record<string, string>} query
   * @returns {Answer}
   */
  peek(route, query) {
    return this.known.get(route + JSON.stringify(query))?.answer ?? {};
  }

  /**
   * Asks if the answer may be out of date, unless it was asked for a moment ago. A live page draws each second, and so
   * calls this again.
   * @param {string} route
   * @param {Record<string, string>} query
   * @param {number} [lasts] how long the answer holds while nothing changes
   */
  refresh(route, query, lasts = RECHECK) {
    const id = route + JSON.stringify(query);
    const {now} = this;
    const began = performance.now();
    const change = this.timeline.steps.findLast((step) => !step.quiet)?.t;
    if (!this.known.has(id) && this.known.size >= MAX_ANSWERS) this.known.clear();
    const first = {answer: {}, at: now, change, changeSeenAt: now, pausedUntil: 0, isExpired: true};
    const kept = this.known.get(id) ?? first;
    const due = kept.at < kept.changeSeenAt + SETTLING ? kept.changeSeenAt + SETTLING : kept.at + lasts;
    const mayAsk = began >= kept.pausedUntil && began < this.activeAt + IDLE;
    const isWanted = mayAsk && (kept.change !== change || now >= due);
    if (kept.pausedUntil === Infinity || !(kept.isExpired || isWanted)) return;
    if (kept.change !== change) kept.changeSeenAt = now;
    this.known.set(id, Object.assign(kept, {change, pausedUntil: Infinity, isExpired: false}));
    void this.source.ask?.(route, query).then((answer) => {
      const ended = performance.now();
      const pause = Math.max(SHORTEST_PAUSE, PAUSE_FACTOR * Math.min(ended - began, 3000));
      Object.assign(kept, {answer, at: now, pausedUntil: ended + pause});
      this.changed();
    });
  }

  /**
   * Nothing while the answer is new.
   * @param {string} route
   * @param {Record<string, string>} query
   */
  age(route, query) {
    const age = this.now - (this.known.get(route + JSON.stringify(query))?.at ?? Infinity);
    return age >= OLD && h('span.s-faint.s-age', null, ` This answer is ${lengthText(age / 1e6)} old.`);
  }

  /**
   * The answer as far as it is known, with a button to ask again.
   * @param {string} route
   * @param {Record<string, string>} query
   */
  show(route, query) {
    const known = this.peek(route, query);
    this.refresh(route, query);
    const text = known.problem ?? (known.text === '' ? '(empty)' : (known.text ?? 'asking …'));
    return [
      h('pre.s-output', {'tabindex': 0, 'data-route': route}, text),
      button('ask-again', route + JSON.stringify(query), 'Ask again'),
      this.age(route, query),
    ];
  }

  /** @param {string} id */
  expire(id) {
    const kept = this.known.get(id);
    if (kept) kept.isExpired = true;
  }
}
