// Vim's options, :set, and the widths and indents that follow from them.
import {VimError, indentOf, notSimulated, repeated} from './buffer.js';

const MAX_WIDTH = 100;
// As in Vim with `set expandtab tabstop=2 shiftwidth=2 number nowrap`.
const DEFAULTS = {
  autoindent: false,
  expandtab: true,
  hlsearch: false,
  ignorecase: false,
  list: false,
  number: true,
  paste: false,
  relativenumber: false,
  shiftwidth: 2,
  smartcase: false,
  softtabstop: 0,
  tabstop: 2,
  wrap: false,
};
const SHORT_NAMES = new Map([
  ['ai', 'autoindent'],
  ['et', 'expandtab'],
  ['hls', 'hlsearch'],
  ['ic', 'ignorecase'],
  ['nu', 'number'],
  ['rnu', 'relativenumber'],
  ['sw', 'shiftwidth'],
  ['scs', 'smartcase'],
  ['sts', 'softtabstop'],
  ['ts', 'tabstop'],
]);
const ALWAYS_SET = /^(nocompatible|nocp|ruler|ru|cursorline|cul|(backspace|bs)=(2|indent,eol,start))$/;
const OFF_WHILE_PASTING = {autoindent: false, expandtab: false, softtabstop: 0};

export class Options {
  constructor() {
    this.values = {...DEFAULTS};
    this.beforePaste = {};
  }

  get shiftWidth() {
    return this.values.shiftwidth || this.values.tabstop;
  }

  /**
   * Applies one word of :set. Returns what it shows, or "".
   * @param {string} word
   */
  set(word) {
    if (ALWAYS_SET.test(word)) return '';
    const [, prefix, short, suffix] = /^(no|inv)?([a-z]*)(.*)$/.exec(word) ?? [];
    const name = SHORT_NAMES.get(short) ?? short;
    if (!Object.hasOwn(DEFAULTS, name)) throw notSimulated(`:set ${word}`);
    const values = /** @type {Record<string, number | boolean>} */ (this.values);
    const old = values[name];
    if (typeof old === 'number') {
      if (!prefix && /^\??$/.test(suffix)) return `  ${name}=${old}`;
      const value = /^[=:](0|[1-9]\d*)$/.test(suffix) ? Number(suffix.slice(1)) : NaN;
      const least = name === 'tabstop' ? 1 : 0;
      if (prefix || !(value >= least && value <= MAX_WIDTH))
        throw new VimError(`E474: Invalid argument: ${word} (it takes a number from ${least} to ${MAX_WIDTH})`);
      values[name] = value;
      return '';
    }
    if (suffix === '?') return (old ? '  ' : 'no') + name;
    if (suffix && suffix !== '!') throw new VimError(`E474: Invalid argument: ${word}`);
    values[name] = suffix || prefix === 'inv' ? !old : !prefix;
    if (name !== 'paste' || values.paste === old) return '';
    if (values.paste) this.beforePaste = Object.fromEntries(Object.keys(OFF_WHILE_PASTING).map((n) => [n, values[n]]));
    Object.assign(values, values.paste ? OFF_WHILE_PASTING : this.beforePaste);
    return '';
  }

  /**
   * How many cells of the screen the beginning of a line takes.
   * @param {string} text
   * @param {number} [tabstop]
   */
  widthOf(text, tabstop = this.values.tabstop) {
    let width = 0;
    for (const character of text) width += character === '\t' ? tabstop - (width % tabstop) : 1;
    return width;
  }

  /**
   * The column of the character that covers the cell, or the length of the line.
   * @param {string} text
   * @param {number} cell
   */
  columnAt(text, cell) {
    let [column, width] = [0, 0];
    for (const character of text) {
      width += character === '\t' ? this.values.tabstop - (width % this.values.tabstop) : 1;
      if (width > cell) break;
      column += character.length;
    }
    return column;
  }

  /**
   * The spaces, or tabs and spaces, between two cells.
   * @param {number} from
   * @param {number} to
   */
  blanks(from, to) {
    const {expandtab, tabstop} = this.values;
    const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
    return tabs > 0 ? repeated('\t', tabs) + ' '.repeat(to % tabstop) : repeated(' ', Math.max(0, to - from));
  }

  /** @param {string} text */
  indentWidth(text) {
    return this.widthOf(text.slice(0, indentOf(text)));
  }

  /**
   * @param {string} text
   * @param {number} width
   */
  indented(text, width) {
    return this.blanks(0, width) + text.slice(indentOf(text));
  }
}
