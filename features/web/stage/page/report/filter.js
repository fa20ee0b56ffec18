// The filter: limits the lines and the pods on the page by actor, namespace, object and words.
/** @import {Line, Run} from './run.js' */
import {partsOf} from '../model/picture.js';
import {h} from '../view/elements.js';

const SUGGESTED_OBJECTS = 400;
const TYPING_PAUSE = 120; // ms

export class Filter {
  /**
   * @param {Run} run
   * @param {() => void} onChange
   */
  constructor(run, onChange) {
    this.run = run;
    this.onChange = onChange;
    const options = (/** @type {string[]} */ values) =>
      [...new Set(values)].sort().flatMap((value) => (value ? h('option', {value}, value) : []));
    const select = (/** @type {string} */ name, /** @type {string[]} */ values) =>
      h('select', {name}, h('option', {value: ''}, `all ${name}s`), options(values));
    const typed = {autocomplete: 'off', spellcheck: 'false'};
    // Only their value and their focus are used, which a select has too.
    const [actor, namespace, object, search] = /** @type {HTMLInputElement[]} */ ([
      select('actor', run.actors.map(([name]) => name)),
      select('namespace', run.keys.map((key) => partsOf(key).namespace)),
      h('input', {name: 'object', list: 'known-objects', placeholder: 'pods/default/web', ...typed}),
      h('input', {name: 'search', type: 'search', placeholder: 'any words', ...typed}),
    ]);
    this.fields = {Actor: actor, Namespace: namespace, Object: object, Search: search};
    this.clear = h('button.plain', {onclick: () => this.reset()}, 'Clear');
    let timer = 0;
    const oninput = () => {
      clearTimeout(timer);
      timer = setTimeout(onChange, TYPING_PAUSE);
    };
    this.element = h(
      'div.filter',
      {'role': 'search', 'aria-label': 'Filter', oninput},
      Object.entries(this.fields).map(([name, field]) => h('label', null, h('span', null, name), field)),
      h('datalist', {id: 'known-objects'}, options(run.keys.slice(0, SUGGESTED_OBJECTS))),
      this.clear,
    );
  }

  get isOn() {
    return Object.values(this.fields).some((field) => field.value.trim());
  }

  reset() {
    for (const field of Object.values(this.fields)) field.value = '';
    this.onChange();
  }

  /**
   * @param {string} key of an object
   * @param {string} text in which the words are sought
   */
  matches(key, text) {
    const {Namespace: namespace, Object: object, Search: search} = this.fields;
    if (namespace.value && partsOf(key).namespace !== namespace.value) return false;
    const words = search.value.toLowerCase().split(/\s+/);
    return key.includes(object.value.trim()) && words.every((word) => text.toLowerCase().includes(word));
  }

  /** @param {Line[]} lines */
  linesAmong(lines) {
    const actor = this.fields.Actor.value;
    return lines.filter(({who, action, object, rev, details = [], key}) => {
      const text = [who, action, object, rev && `rev ${rev}`, ...details].join(' ');
      return (!actor || who === actor) && this.matches(key, text);
    });
  }

  // An actor matches the pods that it has a line about.
  pods() {
    const {log, keys, pods} = this.run;
    const actor = this.fields.Actor.value;
    const touched = new Set(log.lines.filter((line) => line.who === actor).map((line) => line.about));
    return pods.filter(({key}) => (!actor || touched.has(key)) && this.matches(keys[key], keys[key]));
  }
}
