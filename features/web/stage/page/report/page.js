// The tabs of one run besides the stage: the result, the story or the raw log, and the pods.
/** @import {Address} from '../share/address.js' */
/** @import {Line, Run} from './run.js' */
import {counted} from '../model/words.js';
import {fileStem, saveElement} from '../share/saving.js';
import {h} from '../view/elements.js';
import {Filter} from './filter.js';
import {inspection} from './inspector.js';
import {LineList} from './lines.js';
import {podsTable} from './pods.js';
import {placeOf} from './run.js';

export const TABS = {stage: 'Diagram', steps: 'Result', story: 'Story', pods: 'Pods'};
const MAX_SAVED_ROWS = 300;
const HINTS = [
  'Time runs downwards. A solid arrow is a request to the API server, a dashed one an event of a watch; a diamond is ' +
    'a decision of an actor, a cross a request that was refused.',
  'Choose a line to see why it happened, what followed from it, and which fields it changed.',
  'Keys: j and k go to the next and previous line, h to its cause, l to its first effect. / searches, Esc closes.',
];
/** @type {Record<string, string>} */
const ARROW_KEYS = {ArrowDown: 'j', ArrowUp: 'k', ArrowLeft: 'h', ArrowRight: 'l'};

export class Page {
  /**
   * @param {Run} run
   * @param {Element} article with what the page shows of the run without scripts
   * @param {Address} address
   * @param {string} prefix of the fragments of this run: "" or "run-2/"
   */
  constructor(run, article, address, prefix) {
    this.run = run;
    this.address = address;
    this.prefix = prefix;
    this.tab = '';
    this.isRaw = run.story.lines.length === 0;
    /** @type {Line[]} those that pass the filter */
    this.shown = [];
    this.list = new LineList(run, (line) => this.choose(line === this.list.chosen ? undefined : line, false));
    this.filter = new Filter(run, () => this.apply());
    this.inspector = h('aside.inspector', {'aria-label': 'The chosen line'});
    this.tally = h('p', {role: 'status'});
    this.leftOut = h('p.note', null);
    this.pods = h('div', null);
    const onclick = () => address.go(prefix + (this.isRaw ? 'story' : 'log'));
    const title = 'Every write, with its revision and its cause';
    this.rawButton = h('button.plain', {name: 'raw', title, onclick}, 'Raw log');
    this.saveButton = h('button.plain', {'data-share': 'sequence', 'onclick': () => this.save()}, 'Save as SVG');
    const hints = HINTS.map((hint) => h('p', null, hint));
    const help = h('details.hints', null, h('summary', null, 'How to read it'), hints);
    const panel = (/** @type {'story' | 'pods'} */ id, /** @type {Element[]} */ ...content) =>
      h('section.panel', {id, 'aria-label': TABS[id]}, h('h2', null, TABS[id]), content);
    const bar = h('div.story-bar', null, this.tally, help, this.rawButton, this.saveButton);
    article.querySelector('.drawn')?.replaceChildren(
      h('section.panel', {id: 'filter'}, this.filter.element),
      panel('story', bar, this.leftOut, h('div.story-frame', null, this.list.element, this.inspector)),
      run.pods.length > 0 ? panel('pods', this.pods) : '',
    );
    this.linkSteps(article);
    this.apply();
  }

  /** @param {string} place */
  link(place) {
    return '#' + this.prefix + place;
  }

  /** @param {Element} article */
  linkSteps(article) {
    article.querySelector('[data-part=steps]')?.setAttribute('id', 'steps');
    article.querySelector('.fold')?.setAttribute('open', '');
    [...article.querySelectorAll('.steps tbody tr')].slice(0, this.run.steps.length).forEach((row, index) => {
      row.classList.add('is-link');
      row.firstElementChild?.replaceChildren(h('a', {href: this.link(`scenario-step-${index + 1}`)}, index + 1));
    });
  }

  /** @param {string} name one of TABS */
  showTab(name) {
    if (this.tab === name) return;
    this.tab = document.documentElement.dataset.tab = name;
    for (const panel of document.querySelectorAll('.panel'))
      panel.classList.toggle('is-shown', panel.id === name || (panel.id === 'filter' && name !== 'steps'));
    for (const link of document.querySelectorAll('.parts a')) {
      if (link.getAttribute('data-tab') === name) link.setAttribute('aria-current', 'page');
      else link.removeAttribute('aria-current');
    }
    scrollTo(0, 0);
  }

  // Draws what passes the filter.
  apply() {
    const {lines, linesLeftOut} = this.isRaw ? this.run.log : this.run.story;
    this.shown = this.filter.linesAmong(lines);
    this.list.show(this.shown, this.isRaw);
    const passed = this.filter.isOn ? `${this.shown.length.toLocaleString('en')} of ` : '';
    this.tally.textContent = passed + counted(lines.length, 'line');
    this.filter.clear.hidden = !this.filter.isOn;
    this.rawButton.setAttribute('aria-pressed', String(this.isRaw));
    const isTooLong = this.saveButton.toggleAttribute('disabled', this.list.rows.length > MAX_SAVED_ROWS);
    this.saveButton.title = isTooLong ? `An image has at most ${MAX_SAVED_ROWS} rows: use the filter` : '';
    this.leftOut.hidden = linesLeftOut === 0;
    this.leftOut.textContent =
      `To keep this page small, the last ${counted(linesLeftOut, 'line')} are not on it; ` +
      '--report json=FILE has all writes.';
    this.pods.replaceChildren(podsTable(this, this.filter.pods()));
  }

  save() {
    this.choose(undefined, false);
    saveElement(fileStem(this.run.scenario) + '-sequence', this.list.element, this.run.scenario);
  }

  /**
   * A line that the filter hides is shown by clearing the filter.
   * @param {Line | undefined} line
   * @param {boolean} hasFocus
   */
  choose(line, hasFocus) {
    if (line && !this.shown.includes(line)) this.filter.reset();
    this.list.mark(line);
    this.inspector.classList.toggle('is-open', Boolean(line));
    this.inspector.replaceChildren(h('div', null, line && inspection(this, line)));
    this.inspector.scrollTop = 0;
    if (line) this.list.reveal(this.list.rows.findIndex((row) => row.line === line), hasFocus);
    this.address.note(this.prefix + (line ? placeOf(line) : this.isRaw ? 'log' : 'story'));
  }

  /** @param {number} by 1 for the next line, -1 for the previous one */
  move(by) {
    const index = this.list.chosen ? this.shown.indexOf(this.list.chosen) : -1;
    const line = index < 0 ? this.shown.at(Math.min(by, 0)) : this.shown[index + by];
    if (line) this.choose(line, true);
  }

  /** @param {string} place a fragment of the URL without the prefix */
  goTo(place) {
    const [, kind, digits] = /^(sentence|line|rev|scenario-step|story|log)(?:-(\d+))?$/.exec(place) ?? [];
    this.showTab(kind ? 'story' : Object.hasOwn(TABS, place) ? place : 'stage');
    if (!kind) return;
    const number = Number(digits);
    const isRaw = kind !== 'story' && kind !== 'sentence';
    const {lines} = isRaw ? this.run.log : this.run.story;
    if (isRaw !== this.isRaw && lines.length > 0) {
      this.isRaw = isRaw;
      this.apply();
      this.choose(undefined, false);
      this.address.note(this.prefix + place);
    }
    if (kind === 'scenario-step') return this.list.reveal(this.list.rows.findIndex((row) => row.step === number), true);
    const line = kind === 'rev' ? lines.find(({rev}) => rev === number) : lines[number - 1];
    if (line) this.choose(line, true);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const {target, key} = event;
    if (event.ctrlKey || event.metaKey || event.altKey || this.tab !== 'story') return;
    if (!(target instanceof HTMLElement)) return;
    const isTyping = target.matches('input, select, textarea');
    if (isTyping && key !== 'Escape') return;
    if (isTyping) target.blur();
    const {chosen} = this.list;
    const action = {
      'j': () => this.move(1),
      'k': () => this.move(-1),
      'h': () => chosen?.because && this.choose(chosen.because, true),
      'l': () => chosen?.effects[0] && this.choose(chosen.effects[0], true),
      '/': () => this.filter.fields.Search.focus(),
      'Escape': () => this.choose(undefined, false),
    }[((chosen || target.closest('.rows')) && ARROW_KEYS[key]) || key];
    if (!action) return;
    if (key !== 'Escape') event.preventDefault();
    action();
  }
}
