// Asks a running cluster for what the panel shows, and keeps the answers. It asks again only when the object has
// changed or the viewer wants it, so a forgotten tab costs the cluster nothing.
/** @import {Answer, Source} from '../model/types.js' */
import {button, h} from './elements.js';

const MAX_ANSWERS = 50;
const SHORTEST_PAUSE = 2000; // ms between two refreshes of one answer
const PAUSE_FACTOR = 10; // or so many times as long as the last one took
const IDLE = 10 * 60 * 1000; // ms without input, after which nothing is refreshed

export class Answers {
  /**
   * @param {Source} source
   * @param {() => void} changed
   */
  constructor(source, changed) {
    this.source = source;
    this.changed = changed;
    /** @type {Map<string, Answer & Record<'version', string>>} */
    this.known = new Map();
    /** @type {Map<string, number>} */
    this.pausedUntil = new Map();
    this.activeAt = performance.now();
  }

  /**
   * @param {string} route
   * @param {Record<string, string>} query
   * @returns {Answer}
   */
  peek(route, query) {
    return this.known.get(route + JSON.stringify(query)) ?? {};
  }

  /**
   * Asks unless the answer is for this version, or was asked for a moment ago. A live page draws each second, and so
   * calls this again.
   * @param {string} route
   * @param {Record<string, string>} query
   * @param {string} version of what the answer is about
   */
  refresh(route, query, version) {
    const id = route + JSON.stringify(query);
    const known = this.known.get(id);
    const began = performance.now();
    if (known?.version === version) return;
    if (known?.version && (began < (this.pausedUntil.get(id) ?? 0) || began > this.activeAt + IDLE)) return;
    if (this.known.size >= MAX_ANSWERS) for (const map of [this.known, this.pausedUntil]) map.clear();
    this.known.set(id, {...known, version});
    this.pausedUntil.set(id, Infinity);
    void this.source.ask?.(route, query).then((answer) => {
      const now = performance.now();
      this.pausedUntil.set(id, now + Math.max(SHORTEST_PAUSE, PAUSE_FACTOR * Math.min(now - began, 3000)));
      if (this.known.get(id)?.version === version) this.known.set(id, {...answer, version});
      this.changed();
    });
  }

  /**
   * The answer as far as it is known, with a button to ask again.
   * @param {string} route
   * @param {Record<string, string>} query
   * @param {string} version of the object
   */
  show(route, query, version) {
    const id = route + JSON.stringify(query);
    const known = this.peek(route, query);
    this.refresh(route, query, version);
    const text = known.problem ?? (known.text === '' ? '(empty)' : (known.text ?? 'asking …'));
    return [h('pre.s-output', {'tabindex': 0, 'data-route': route}, text), button('ask-again', id, 'Ask again')];
  }

  /** @param {string} id */
  expire(id) {
    const known = this.known.get(id);
    if (known) known.version = '';
  }
}
