// The tabs with the terminals. The editor covers the terminal that has opened it, or has a tab of its own.
/** @import {Terminal} from '@xterm/xterm' */
/** @import {News, Place} from './types.js' */
import {button, fromBase64, h, morph} from './parts.js';
import {changeNote, readNote} from './storage.js';
import {openTerminal} from './terminal.js';
import {touchKeys} from './touch_keys.js';

const MAX_TERMINALS = 4; // as in features/playground/engine/work.cpp
export const MANIFESTS_TAB = -1;
const GREETING =
  '\x1b[38;5;110mA simulated machine with bash, kubectl (also k), helm, vi, nano, jq and curl.\r\n' +
  '`ssh NODE` opens a shell on a node. `help` and `kubeloop help` list more.\x1b[0m\r\n';

export class Terminals {
  /**
   * @param {Place} place
   * @param {(kind: 'terminal' | 'keys' | 'size', value: unknown) => void} send
   */
  constructor(place, send) {
    this.place = place;
    this.send = send;
    /** @type {{root: HTMLElement, terminal: Terminal, hasOutput: boolean}[]} */
    this.screens = [];
    this.shown = 0; // the number of a terminal, or MANIFESTS_TAB
    this.current = 0; // the terminal that was shown last
    /** @type {number | undefined} the terminal to which the engine gives the events */
    this.selected = undefined;
    /** @type {number | undefined} the tab that has the editor */
    this.editorTab = undefined;
    this.typedAt = 0;
    this.hasOldEngine = false; // saved work may continue with a build that has one terminal
    this.editor = h('div.p-editor', null);
    this.tabs = h('div.p-group', {'role': 'group', 'aria-label': 'Terminals'});
    this.status = h('span.p-status', {role: 'status'});
    this.reader = /** @type {HTMLInputElement} */ (h('input', {type: 'checkbox', name: 'reader'}));
    const exit = h('span.p-exit', null, h('kbd', null, 'F6'), ' leaves the terminal');
    const bar = h('div.p-tabs', null, this.tabs, this.status, exit, h('label', null, this.reader, 'Screen reader'));
    this.area = h('div.p-screens', null, this.editor);
    const keys = touchKeys(this.area, () => this.focus());
    this.root = h('section.p-terminal', {'aria-label': 'Terminal'}, bar, keys, this.area);
    this.reader.onchange = () => {
      this.useReader(this.reader.checked);
      changeNote('screenReader', () => this.reader.checked).catch(() => {}); // the choice then lasts for this page
    };
    void readNote('screenReader').then((isOn) => isOn && !place.left.aborted && this.useReader(true));
    place.actions.tab = (number) => this.show(Number(number));
  }

  get terminal() {
    return this.screen(this.current).terminal;
  }

  /** @param {boolean} isOn */
  useReader(isOn) {
    this.reader.checked = isOn;
    for (const {terminal} of this.screens) terminal.options.screenReaderMode = isOn;
  }

  /**
   * Opens it at the first call.
   * @param {number} number
   */
  screen(number) {
    while (this.screens.length <= number) {
      const [own, root] = [this.screens.length, h('div.p-screen', null)];
      this.area.append(root);
      const terminal = openTerminal(root, this.place.left, (kind, value) => this.sendTo(own, kind, value));
      terminal.options.screenReaderMode = this.reader.checked;
      if (own === 0) terminal.write(GREETING);
      this.screens.push({root, terminal, hasOutput: false});
      this.draw();
    }
    return this.screens[number];
  }

  /**
   * @param {number} number
   * @param {'keys' | 'size'} kind
   * @param {unknown} value
   */
  sendTo(number, kind, value) {
    if (this.selected !== number) this.send('terminal', (this.selected = number));
    this.send(kind, value);
    if (kind === 'keys') this.typedAt = performance.now();
  }

  // Call it when the session takes events.
  connect() {
    this.selected = undefined;
    for (const [number, {terminal}] of this.screens.entries())
      this.sendTo(number, 'size', [terminal.cols, terminal.rows]);
    this.show(this.shown);
  }

  /** @param {News} news */
  take({screens, printed}) {
    this.hasOldEngine = !screens;
    for (const [number, text] of Object.entries(screens ?? {0: printed})) {
      const screen = this.screen(Number(number));
      screen.hasOutput ||= Boolean(text);
      if (text) screen.terminal.write(fromBase64(text));
    }
  }

  /** @param {number} tab */
  show(tab) {
    const panes = this.root.parentElement?.dataset;
    if (panes?.layout === 'picture') panes.layout = 'both';
    if (panes?.layout === 'answer') panes.layout = 'terminal';
    this.shown = tab;
    if (tab !== MANIFESTS_TAB) this.current = tab;
    if (tab === this.screens.length) this.sendTo(tab, 'size', [this.terminal.cols, this.terminal.rows]);
    this.draw();
    this.focus();
  }

  /** @param {number | undefined} tab undefined when the editor has closed */
  placeEditor(tab) {
    this.editorTab = tab;
    this.show(tab ?? this.current);
  }

  focus() {
    if (this.shown !== this.editorTab) return this.terminal.focus();
    /** @type {HTMLElement | null} */ (this.editor.querySelector('.cm-content'))?.focus();
  }

  /**
   * Types it into a terminal that shows the learner's prompt, or else into a new one.
   * @param {string} command
   */
  run(command) {
    const isIdle = (/** @type {number} */ number) => {
      const {terminal, hasOutput} = this.screen(number);
      const {active} = terminal.buffer;
      return !hasOutput || active.getLine(active.baseY + active.cursorY)?.translateToString().includes('learner$ ');
    };
    const idle = [this.current, ...this.screens.keys()].find(isIdle);
    this.show(idle ?? (this.mayAdd() ? this.screens.length : this.current));
    // Ctrl-U removes a line that was begun.
    this.sendTo(this.current, 'keys', `\x15${command}\r`);
  }

  mayAdd() {
    return this.screens.length < MAX_TERMINALS && !this.hasOldEngine;
  }

  draw() {
    const isEditing = this.shown === this.editorTab;
    this.editor.hidden = !isEditing;
    for (const [number, {root}] of this.screens.entries()) {
      root.inert = isEditing || number !== this.current;
      root.toggleAttribute('data-current', number === this.current);
    }
    const tab = (/** @type {number} */ number, /** @type {string} */ text) =>
      button('tab', number, text, {'data-key': number, 'aria-pressed': String(number === this.shown)});
    const tabs = [...this.screens.keys()].map((number) =>
      tab(number, `${number === this.editorTab ? 'Editor' : 'Terminal'} ${number + 1}`),
    );
    if (this.editorTab === MANIFESTS_TAB) tabs.push(tab(MANIFESTS_TAB, 'manifests.yaml'));
    if (this.mayAdd()) tabs.push(button('tab', this.screens.length, '+ New terminal', {'data-key': 'new'}));
    morph(this.tabs, h('div', null, tabs));
  }
}
