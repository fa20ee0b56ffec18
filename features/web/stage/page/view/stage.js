// The stage as a whole: it draws the present moment into its element, lets time pass, and hands clicks and keys to the
// actions.
/** @import {Source} from '../model/types.js' */
/** @import {Chapter} from '../model/chapters.js' */
/** @import {Player} from '../model/player.js' */
/** @import {PanelState} from './panel.js' */
import {chaptersOf} from '../model/chapters.js';
import {storyOf} from '../model/story.js';
import {KEY_ACTIONS, actionsOf} from './actions.js';
import {Answers} from './answers.js';
import {caption} from './caption.js';
import {controls} from './controls.js';
import {h, morph} from './elements.js';
import {momentOf} from './moment.js';
import {panel} from './panel.js';
import {FittedPicture} from './picture/fitted.js';

const COUNTDOWN_TICK = 1000; // ms

export class Stage {
  /**
   * @param {HTMLElement} root
   * @param {Source} source
   * @param {Player} player
   */
  constructor(root, source, player) {
    this.root = root;
    this.source = source;
    this.player = player;
    this.selected = '';
    /** @type {PanelState} */
    this.panel = {tab: 'step', isChosen: false, view: 'Overview', searched: '', problem: '', lab: undefined};
    /** @type {WeakMap<number[], Chapter[]>} by the player's stops */
    this.knownChapters = new WeakMap();
    this.answers = new Answers(source, () => this.update(), player.timeline);
    this.actions = actionsOf(this);
    this.picture = new FittedPicture(player.hasStory ? storyOf(player.timeline.steps) : undefined);
    this.timer = 0;
    this.frame = 0;
    this.revealed = '';
    this.onDrawn = () => {};
    this.closing = new AbortController();
    const options = {signal: this.closing.signal};
    root.addEventListener('click', (event) => this.onClick(event), options);
    root.addEventListener('input', (event) => this.onInput(event), options);
    addEventListener('keydown', (event) => this.onKey(event), options);
    for (const name of ['pointermove', 'keydown'])
      addEventListener(name, () => (this.answers.activeAt = performance.now()), {...options, capture: true});
    // The arrows lead from place to place in pixels.
    this.resizing = new ResizeObserver(() => this.update());
    this.resizing.observe(root);
  }

  chapters() {
    const chapters = this.knownChapters.get(this.player.stops) ?? chaptersOf(this.player, this.source.scenario ?? []);
    this.knownChapters.set(this.player.stops, chapters);
    return chapters;
  }

  close() {
    this.closing.abort();
    this.resizing.disconnect();
    clearTimeout(this.timer);
    cancelAnimationFrame(this.frame);
  }

  // Lets the player go on, and draws with the next frame. A tab that nobody sees gets no frames.
  update() {
    const now = performance.now();
    const next = Math.min(this.player.tick(now), this.source.isLive ? now + COUNTDOWN_TICK : Infinity);
    clearTimeout(this.timer);
    if (next < Infinity) this.timer = setTimeout(() => this.update(), next - now);
    this.frame ||= requestAnimationFrame(() => this.draw());
  }

  draw() {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    const moment = momentOf(this.source, this.player, this.answers, this.selected);
    const isSeen = !this.source.isLive || this.root.offsetParent !== null;
    const chapters = this.chapters();
    const parts = [
      h('div.s-view', {'data-own': true}),
      panel(moment, this.panel, isSeen),
      caption(moment),
      controls(moment, chapters),
    ];
    morph(this.root, h('div', null, h('div.s-frame', {'data-short': this.player.choice.isShort}, parts)));
    this.picture.draw(/** @type {HTMLElement} */ (this.root.querySelector('.s-view')), moment);
    const list = this.root.querySelector('select');
    const chapter = String(chapters.findLast(({index}) => index <= this.player.index)?.index ?? -1);
    if (list && list.value !== chapter) list.value = chapter;
    for (const input of this.root.querySelectorAll('input')) {
      const value = input.type === 'range' ? String(this.player.index + 1) : this.panel.searched;
      if (input.value.trim() !== value) input.value = value;
    }
    if (this.revealed !== this.panel.tab + moment.number) this.reveal();
    this.revealed = this.panel.tab + moment.number;
    this.onDrawn();
  }

  // Scrolls the list of steps, but not the page, to what the step is about.
  reveal() {
    for (const list of this.root.querySelectorAll('.s-details:has(.s-steps)')) {
      const active = list.querySelector('[data-active]')?.getBoundingClientRect();
      const {top, bottom, height} = list.getBoundingClientRect();
      if (active && (active.top < top || active.bottom > bottom)) list.scrollTop += active.top - top - height / 2;
    }
  }

  /**
   * @param {string} action
   * @param {string} argument
   */
  run(action, argument) {
    this.panel.problem = '';
    this.actions[action]?.(argument);
    this.update();
    this.draw();
  }

  /** @param {MouseEvent} event */
  onClick(event) {
    const target = event.target instanceof Element ? event.target.closest('[data-do]') : null;
    if (!(target instanceof HTMLElement)) return;
    // After a click of the mouse, Space is to mean "play" again, not this button.
    if (event.detail > 0) target.blur();
    this.run(target.dataset.do ?? '', target.dataset.with ?? '');
  }

  /** @param {Event} event */
  onInput({target}) {
    if (target instanceof HTMLSelectElement) return this.run('go', target.value);
    if (!(target instanceof HTMLInputElement)) return;
    if (target.type === 'range') return this.run('go', String(target.valueAsNumber - 1));
    this.panel.searched = target.value.trim();
    this.draw();
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const action = KEY_ACTIONS[event.key] ?? KEY_ACTIONS[event.key.toLowerCase()];
    if (!action || event.ctrlKey || event.metaKey || event.altKey || this.root.offsetParent === null) return;
    const isIn = (/** @type {string} */ selector) => event.target instanceof Element && event.target.matches(selector);
    if (event.key !== 'Escape' && isIn('input[type=search], select')) return;
    if (event.key === ' ' && isIn('button, a')) return;
    event.preventDefault();
    this.run(action[0], action[1] ?? '');
  }
}
