// The text that Vim edits: its lines, the cursor, the marks and the undo history. Lines and columns count from 0.

const MAX_UNDO = 1000; // changes
const MAX_LENGTH = 4 << 20; // characters; more than a file may have, so that a long paste can be shortened

/** @typedef {{line: number, column: number}} Position */
/** @typedef {{at: number, removed: string[], count: number}} Splice `count` lines have replaced `removed` */
/** @typedef {{splices: Splice[], cursor: Position, wasEmpty: boolean}} Change what `u` takes back */

// Ends the command, and the macro that runs it. Without a message, it is Vim's beep.
export class VimError extends Error {}

/** @param {string} what */
export function notSimulated(what) {
  return new VimError(`kubeloop: ${what} is not simulated`);
}

/** @param {string} text */
export function indentOf(text) {
  return text.search(/[^ \t]|$/);
}

/**
 * The column that many characters to the right, or to the left if `count` is negative. It stops at the ends.
 * @param {string} text
 * @param {number} column
 * @param {number} count
 */
export function stepped(text, column, count) {
  for (; count > 0 && column < text.length; --count) column += Number(text.codePointAt(column)) > 0xffff ? 2 : 1;
  for (; count < 0 && column > 0; ++count) column -= Number(text.codePointAt(column - 2)) > 0xffff ? 2 : 1;
  return column;
}

/**
 * @param {Position} a
 * @param {Position} b
 */
export function inOrder(a, b) {
  return (a.line - b.line || a.column - b.column) <= 0 ? [{...a}, {...b}] : [{...b}, {...a}];
}

/** @param {string} text with or without a line break at its end */
export function linesOf(text) {
  return text ? text.replace(/\n$/, '').split('\n') : [];
}

/** @param {string[]} lines */
export function textOf(lines) {
  return lines.map((line) => line + '\n').join('');
}

/**
 * @param {string} text
 * @param {number} count
 */
export function repeated(text, count) {
  checkLength(text.length * count);
  return text.repeat(count);
}

/** @param {number} length */
function checkLength(length) {
  if (length > MAX_LENGTH) throw new VimError('kubeloop: the text would be longer than 4 MiB');
}

export class TextBuffer {
  /** @param {string} text */
  constructor(text) {
    this.lines = text ? linesOf(text) : [''];
    this.length = text.length;
    this.isEmpty = !text; // it shows one line, but writes none
    /** @type {Position} */
    this.cursor = {line: 0, column: 0};
    /** @type {Map<string | symbol, Position>} they move with their lines */
    this.marks = new Map();
    /** @type {Change[]} */
    this.done = [];
    /** @type {Change[]} */
    this.undone = [];
    this.isChangeOpen = false;
    /** @type {Change | null | undefined} the last one that was written; null if the file has had none of these texts */
    this.written = undefined;
    /** @type {string | undefined} */
    this.joined = undefined;
  }

  get line() {
    return this.lines[this.cursor.line];
  }

  get lastLine() {
    return this.lines.length - 1;
  }

  // Without the last line break.
  get flat() {
    return (this.joined ??= this.lines.join('\n'));
  }

  get text() {
    return this.isEmpty ? '' : this.flat + '\n';
  }

  get isModified() {
    return this.written !== this.done.at(-1);
  }

  noteWritten() {
    this.written = this.done.at(-1);
    this.isChangeOpen = false;
  }

  /** @param {Position} position */
  offsetOf({line, column}) {
    let offset = Math.min(column, this.lines[line].length);
    while (line-- > 0) offset += this.lines[line].length + 1;
    return offset;
  }

  /** @param {number} offset in `flat` */
  positionAt(offset) {
    let line = 0;
    while (line < this.lastLine && offset > this.lines[line].length) offset -= this.lines[line++].length + 1;
    return {line, column: offset};
  }

  /** @param {number} line */
  firstNonBlank(line) {
    line = Math.max(0, Math.min(line, this.lastLine));
    const text = this.lines[line];
    return {line, column: Math.min(indentOf(text), stepped(text, text.length, -1))};
  }

  /** @param {boolean} mayBeAtEnd after the last character of its line */
  clampCursor(mayBeAtEnd) {
    const line = Math.min(this.cursor.line, this.lastLine);
    const text = this.lines[line];
    this.cursor = {line, column: Math.min(this.cursor.column, stepped(text, text.length, mayBeAtEnd ? 0 : -1))};
  }

  /**
   * Replaces lines, as a part of the open change.
   * @param {number} at
   * @param {number} count
   * @param {string[]} added
   */
  splice(at, count, added) {
    const size = (/** @type {string[]} */ lines) => lines.reduce((sum, line) => sum + line.length + 1, 0);
    checkLength(this.length + size(added) - size(this.lines.slice(at, at + count)));
    if (!this.isChangeOpen) this.done.push({splices: [], cursor: {...this.cursor}, wasEmpty: this.isEmpty});
    if (this.done.length > MAX_UNDO) {
      this.done.shift();
      this.written ??= null;
    }
    this.isChangeOpen = true;
    this.undone = [];
    this.isEmpty = count === this.lines.length && added.length === 0;
    this.done.at(-1)?.splices.push(this.apply(at, count, this.isEmpty ? [''] : added));
    this.marks.set('.', {line: Math.min(at, this.lastLine), column: this.cursor.column});
  }

  /**
   * @param {number} at
   * @param {number} count
   * @param {string[]} added
   * @returns {Splice}
   */
  apply(at, count, added) {
    const removed = this.lines.slice(at, at + count);
    this.length += textOf(added).length - textOf(removed).length;
    this.joined = undefined;
    if (added.length === count) {
      added.forEach((text, index) => (this.lines[at + index] = text));
      return {at, removed, count};
    }
    this.lines = this.lines.slice(0, at).concat(added, this.lines.slice(at + count));
    for (const [name, mark] of this.marks) {
      if (mark.line >= at + count) mark.line += added.length - count;
      else if (mark.line >= at + added.length && (name === '<' || name === '>')) mark.line = at + added.length;
      else if (mark.line >= at + added.length) this.marks.delete(name);
    }
    return {at, removed, count: added.length};
  }

  /**
   * Returns the position after the new text.
   * @param {Position} start
   * @param {Position} end
   * @param {string} text
   */
  replace(start, end, text) {
    const added = (this.lines[start.line].slice(0, start.column) + text).split('\n');
    const after = {line: start.line + added.length - 1, column: added[added.length - 1].length};
    added[added.length - 1] += this.lines[end.line].slice(end.column);
    this.splice(start.line, end.line - start.line + 1, added);
    return after;
  }

  /** @param {boolean} isRedo */
  undo(isRedo) {
    const change = (isRedo ? this.undone : this.done).pop();
    if (!change) throw new VimError(`Already at ${isRedo ? 'newest' : 'oldest'} change`);
    this.isChangeOpen = false;
    change.splices = change.splices.reverse().map(({at, removed, count}) => this.apply(at, count, removed));
    [this.isEmpty, change.wasEmpty] = [change.wasEmpty, this.isEmpty];
    (isRedo ? this.done : this.undone).push(change);
    const top = change.splices.reduce((a, b) => (b.at < a.at ? b : a));
    const {line} = change.cursor;
    this.cursor = line >= top.at - 1 && line <= top.at + top.count ? {...change.cursor} : this.firstNonBlank(top.at);
    if (this.cursor.line > this.lastLine) this.cursor = this.firstNonBlank(this.lastLine);
  }
}
