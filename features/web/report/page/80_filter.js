// The filter: limits the lines and pods on the page by actor, namespace, object and words.

class Filter {
  constructor(run, changed) {
    this.run = run;
    const all = (name) => h('option', {value: ''}, name);
    const options = (values) => values.map((value) => h('option', {value}, value));
    const names = [...new Set([...run.log.lines, ...run.story.lines].map((line) => line.who))].sort();
    const spaces = [...new Set(run.keys.map((key) => partsOf(key).namespace))].filter(Boolean).sort();
    this.actor = h('select', {name: 'actor'}, all('all actors'), options(names));
    this.namespace = h('select', {name: 'namespace'}, all('all namespaces'), options(spaces));
    this.object = h('input', {name: 'object', list: 'known-objects', placeholder: 'pods/default/web', autocomplete: 'off', spellcheck: 'false'});
    this.search = h('input', {name: 'search', type: 'search', placeholder: 'any words', autocomplete: 'off', spellcheck: 'false'});
    this.tally = h('p', {class: 'tally-line', role: 'status'});
    this.clear = h('button', {class: 'plain', onclick: () => this.reset()}, 'Clear');
    const field = (name, control) => h('label', null, h('span', null, name), control);
    const known = h('datalist', {id: 'known-objects'}, options(run.keys.slice(0, 400)));
    this.element = h('div', {class: 'filter', role: 'search', 'aria-label': 'Filter'},
        field('Actor', this.actor), field('Namespace', this.namespace), field('Object', this.object), known,
        field('Search', this.search), this.clear);
    let wait = 0;
    this.element.addEventListener('input', () => {
      clearTimeout(wait);
      wait = setTimeout(changed, 120);
    });
    this.changed = changed;
  }

  reset() {
    for (const field of [this.actor, this.namespace, this.object, this.search]) field.value = '';
    this.changed();
  }

  words() {
    return this.search.value.toLowerCase().split(/\s+/).filter(Boolean);
  }

  isOn() {
    return Boolean(this.actor.value || this.namespace.value || this.object.value.trim() || this.words().length);
  }

  lines(diagram) {
    const words = this.words(), object = this.object.value.trim();
    return diagram.lines.filter((line) => (!this.actor.value || line.who === this.actor.value) &&
        (!this.namespace.value || partsOf(line.key).namespace === this.namespace.value) && (!object || line.key.includes(object)) &&
        words.every((word) => textOf(line).includes(word)));
  }

  // Whether a pod is shown. The filter for an actor matches when the actor has a line about it.
  matches(key) {
    const wanted = this.object.value.trim();
    if (this.namespace.value && partsOf(key).namespace !== this.namespace.value) return false;
    if (wanted && !key.includes(wanted)) return false;
    if (this.actor.value && !this.run.log.lines.some((line) => line.key === key && line.who === this.actor.value)) return false;
    return this.words().every((word) => key.toLowerCase().includes(word));
  }

  showCount(shown, all) {
    this.tally.textContent = this.isOn() ? shown.toLocaleString('en') + ' of ' + count(all, 'line') : count(all, 'line');
    this.clear.hidden = !this.isOn();
  }
}
