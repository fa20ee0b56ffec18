// Asks a running cluster for what the panel shows, and keeps the answers. It asks again only when the object has
// changed or the viewer wants it, so a forgotten tab costs the cluster nothing.
/** @import {Answer, Source} from '../model/types.js' */
import {button, h} from './elements.js';

const MAX_ANSWERS = 50;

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
  }

  /**
   * The answer as far as it is known, with a button to ask again.
   * @param {string} route
   * @param {Record<string, string>} query
   * @param {string} version of the object
   */
  show(route, query, version) {
    const id = route + JSON.stringify(query);
    const known = this.known.get(id);
    if (known?.version !== version) {
      if (this.known.size >= MAX_ANSWERS) this.known.clear();
      this.known.set(id, {...known, version});
      void this.source.ask?.(route, query).then((answer) => {
        if (this.known.get(id)?.version === version) this.known.set(id, {...answer, version});
        this.changed();
      });
    }
    const text = known?.problem ?? (known?.text === '' ? '(empty)' : (known?.text ?? 'asking …'));
    return [h('pre.s-output', {'tabindex': 0, 'data-route': route}, text), button('ask-again', id, 'Ask again')];
  }

  /** @param {string} id */
  expire(id) {
    const known = this.known.get(id);
    if (known) known.version = '';
  }
}
