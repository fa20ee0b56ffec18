// Insert mode and Replace mode.
/** @import {Steps, Vim} from './vim.js' */
import {indentOf, stepped} from './buffer.js';
import {BACKSPACE, DELETE, DOWN, END, ENTER, ESC, HOME, LEFT, PASTE, RIGHT, UP, control, isText} from './keys.js';

const ARROWS = [LEFT, RIGHT, UP, DOWN, HOME, END];

export class Insertion {
  /**
   * @param {Vim} vim
   * @param {boolean} [replaces]
   */
  constructor(vim, replaces = false) {
    this.vim = vim;
    this.replaces = replaces;
    /** @type {string[]} for Backspace in Replace mode */
    this.overwritten = [];
    this.start = {...vim.cursor};
    this.hasOnlyAutoindent = false;
    this.hasMoved = false;
  }

  /**
   * Reads keys until Esc, and leaves the cursor after the text.
   * @param {number} count
   * @param {string} [between] the key before each repetition
   * @returns {Steps<void>}
   */
  *run(count, between = '') {
    const {vim} = this;
    vim.insertMode = this.replaces ? 'REPLACE' : 'INSERT';
    this.start = {...vim.cursor};
    const first = vim.captured.length;
    for (let key = yield* vim.key(); key !== ESC; key = yield* vim.key()) yield* this.press(key);
    if (count > 1 && !this.hasMoved) {
      const captured = [...vim.captured];
      vim.play(between + captured.slice(first, -1).join(''), count - 1, ESC);
      for (let key = yield* vim.key(); key !== ESC; key = yield* vim.key()) yield* this.press(key);
      vim.captured = captured;
    }
    this.dropAutoindent();
    vim.insertMode = '';
  }

  /**
   * @param {string} key
   * @returns {Steps<void>}
   */
  *press(key) {
    const {vim} = this;
    if (key === PASTE) this.insert(yield* vim.pastedText());
    else if (key === control('r')) this.insert(vim.register(yield* vim.character()).text);
    else if (key === ENTER || key === '\n') this.breakLine();
    else if (key === '\t') this.insertTab();
    else if (isText(key)) this.type(key);
    else if (key === BACKSPACE || key === control('w') || key === control('u')) this.deleteBackward(key);
    else if (key === DELETE) this.deleteForward();
    else if (key === control('t') || key === control('d')) this.shift(key === control('t') ? 1 : -1);
    else if (ARROWS.includes(key)) return this.move(key);
    else vim.refuseKey(key, 'in Insert mode');
    vim.wantedCell = undefined;
  }

  /** @param {string} text */
  insert(text) {
    this.vim.cursor = this.vim.replace(this.vim.cursor, this.vim.cursor, text);
    this.hasOnlyAutoindent = false;
  }

  /** @param {string} character */
  type(character) {
    const {vim} = this;
    const {line, column} = vim.cursor;
    const end = stepped(vim.line, column, this.replaces ? 1 : 0);
    this.overwritten.push(vim.line.slice(column, end));
    vim.cursor = vim.replace(vim.cursor, {line, column: end}, character);
    this.hasOnlyAutoindent = false;
  }

  /**
   * Replaces the text from that column up to the cursor.
   * @param {number} column
   * @param {string} text
   */
  replaceBack(column, text) {
    this.vim.cursor = this.vim.replace({line: this.vim.cursor.line, column}, this.vim.cursor, text);
  }

  get before() {
    return this.vim.line.slice(0, this.vim.cursor.column);
  }

  /**
   * Makes the blanks before the cursor end at that cell.
   * @param {number} cell
   */
  fillTo(cell) {
    const {options} = this.vim;
    const text = this.before.replace(/[ \t]+$/, '');
    this.replaceBack(text.length, options.blanks(options.widthOf(text), cell));
  }

  insertTab() {
    const {options} = this.vim;
    const {expandtab, softtabstop, tabstop} = options.values;
    if (!expandtab && !softtabstop) return this.type('\t');
    const [cell, stop] = [options.widthOf(this.before), softtabstop || tabstop];
    const width = stop - (cell % stop);
    this.type(' ');
    if (expandtab) this.insert(' '.repeat(width - 1));
    else this.fillTo(cell + width);
  }

  /**
   * Begins the cursor's line with the indent of that text, if 'autoindent' is set.
   * @param {string} text
   */
  autoindent(text) {
    const {vim} = this;
    if (!vim.options.values.autoindent) return;
    const indent = vim.options.blanks(0, vim.options.indentWidth(text));
    vim.cursor = vim.replace(vim.cursor, {line: vim.cursor.line, column: indentOf(vim.line)}, indent);
    this.hasOnlyAutoindent = true;
  }

  dropAutoindent() {
    if (this.hasOnlyAutoindent && !this.vim.line.trim()) this.replaceBack(0, '');
    this.hasOnlyAutoindent = false;
  }

  breakLine() {
    const {before} = this;
    if (this.hasOnlyAutoindent) this.replaceBack(before.trimEnd().length, '');
    this.insert('\n');
    this.overwritten.push('');
    this.autoindent(before);
  }

  /** @param {string} key */
  deleteBackward(key) {
    const {vim, before} = this;
    const {line, column} = vim.cursor;
    const {autoindent, softtabstop} = vim.options.values;
    if (this.replaces && key !== BACKSPACE) return vim.refuseKey(key, 'in Replace mode');
    const restored = this.replaces ? this.overwritten.pop() : '';
    if (restored === undefined) return void (vim.cursor = vim.positionAt(Math.max(0, vim.offsetOf(vim.cursor) - 1)));
    if (column === 0) {
      if (line > 0) vim.cursor = vim.replace({line: line - 1, column: vim.lines[line - 1].length}, vim.cursor, '');
      if (line === this.start.line) this.start = {...vim.cursor};
      this.hasOnlyAutoindent = false;
      return;
    }
    let to = stepped(before, column, -1);
    if (key !== BACKSPACE) {
      to = key === control('w') ? before.search(/([\p{L}\p{N}_]+|[^\p{L}\p{N}_\s]+)?\s*$/u) : 0;
      if (autoindent && indentOf(before) < column) to = Math.max(to, indentOf(before));
      if (line === this.start.line && this.start.column < column) to = Math.max(to, this.start.column);
    } else if (softtabstop && !this.replaces && /[ \t]$/.test(before)) {
      const cell = vim.options.widthOf(before) - 1;
      return this.fillTo(cell - (cell % softtabstop));
    }
    this.replaceBack(to, restored);
    vim.cursor.column = to;
    if (line === this.start.line) this.start.column = Math.min(this.start.column, to);
    if (to <= 1) this.hasOnlyAutoindent = false;
  }

  deleteForward() {
    const {vim} = this;
    const next = stepped(vim.flat, vim.offsetOf(vim.cursor), 1);
    if (next > vim.offsetOf(vim.cursor)) vim.replace(vim.cursor, vim.positionAt(next), '');
    this.hasOnlyAutoindent = false;
  }

  /** @param {number} step */
  shift(step) {
    const {vim} = this;
    const levels = vim.options.indentWidth(vim.line) / vim.options.shiftWidth;
    const width = (step > 0 ? Math.floor(levels) + 1 : Math.ceil(levels) - 1) * vim.options.shiftWidth;
    const text = vim.options.indented(vim.line, width);
    const column = Math.max(0, vim.cursor.column + text.length - vim.line.length);
    vim.splice(vim.cursor.line, 1, [text]);
    vim.cursor.column = column;
  }

  /**
   * What is typed afterwards is a new change, for u and for the dot.
   * @param {string} key
   */
  move(key) {
    const {vim} = this;
    const line = vim.cursor.line + (key === DOWN ? 1 : key === UP ? -1 : 0);
    if (vim.lines[line] === undefined) return;
    if (line === vim.cursor.line) {
      const count = {[LEFT]: -1, [RIGHT]: 1, [HOME]: -Infinity, [END]: Infinity}[key];
      vim.cursor = {line, column: stepped(vim.line, vim.cursor.column, count)};
      vim.wantedCell = key === END ? Infinity : undefined;
    } else {
      vim.wantedCell ??= vim.options.widthOf(this.before);
      this.dropAutoindent();
      vim.cursor = {line, column: vim.options.columnAt(vim.lines[line], vim.wantedCell)};
    }
    Object.assign(this, {start: {...vim.cursor}, hasMoved: true, hasOnlyAutoindent: false, overwritten: []});
    Object.assign(vim, {isChangeOpen: false, captured: ['i']});
  }
}
