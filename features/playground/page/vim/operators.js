// What Vim does to a region of the text: yank, delete, change, shift, change case, replace, join and put.
/** @import {Position} from './buffer.js' */
/** @import {Register, Steps, Vim} from './vim.js' */
import {VimError, indentOf, linesOf, notSimulated, repeated, stepped, textOf} from './buffer.js';
import {Insertion} from './insert.js';

/**
 * Characters from `start` up to `end`, whole lines, or a block from the cell `left` up to the cell `right`.
 * @typedef {{kind: Register['kind'], start: Position, end: Position, left: number, right: number}} Region
 */

/**
 * @param {number} first
 * @param {number} last
 * @param {number} [column] of the cursor afterwards
 * @returns {Region}
 */
export function lineRegion(first, last, column = 0) {
  return {kind: 'line', start: {line: first, column}, end: {line: last, column: 0}, left: 0, right: Infinity};
}

/**
 * The text of a line before, between and after two cells.
 * @param {Vim} vim
 * @param {string} text
 * @param {number} left
 * @param {number} right
 */
function cut({options}, text, left, right) {
  const [from, to] = [left, right].map((cell) => {
    const column = options.columnAt(text, cell);
    if (column < text.length && options.widthOf(text.slice(0, column)) < cell)
      throw notSimulated('a block whose edge is inside a tab');
    return column;
  });
  return [text.slice(0, from), text.slice(from, to), text.slice(to)];
}

/**
 * For each line of the region, its text before, inside and after it.
 * @param {Vim} vim
 * @param {Region} region
 */
function piecesOf(vim, {kind, start, end, left, right}) {
  return vim.lines.slice(start.line, end.line + 1).map((text, index) => {
    if (kind !== 'character') return cut(vim, text, left, right);
    const from = index === 0 ? start.column : 0;
    const to = index === end.line - start.line ? end.column : text.length;
    return [text.slice(0, from), text.slice(from, to), text.slice(to)];
  });
}

/**
 * Replaces each line's part of the region.
 * @param {Vim} vim
 * @param {Region} region
 * @param {(inside: string, before: string) => string} change
 */
export function changeEach(vim, region, change) {
  const lines = piecesOf(vim, region).map(([before, inside, after]) => before + change(inside, before) + after);
  vim.cursor = {...region.start};
  vim.splice(region.start.line, lines.length, lines);
}

/**
 * @param {Vim} vim
 * @param {Region} region
 * @param {string} name of the register, or ""
 * @param {boolean} [isDeleted]
 */
export function yank(vim, region, name, isDeleted = false) {
  const {kind, left, right} = region;
  const pieces = piecesOf(vim, region);
  const widths = pieces.map(([before, inside]) => vim.options.widthOf(before + inside));
  const width = widths.reduce((a, b) => Math.max(a, b), left) - left;
  const lines = pieces.map(([, inside], index) =>
    kind === 'block' && widths[index] < left ? ' '.repeat(right === Infinity ? width + 1 : right - left) : inside,
  );
  const text = kind === 'line' ? textOf(lines) : lines.join('\n');
  vim.setRegister(name, {kind, text, width: right === Infinity ? width : right - left}, isDeleted);
}

/**
 * @param {Vim} vim
 * @param {Region} region
 * @param {string} name of the register, or ""
 */
export function remove(vim, region, name) {
  const {kind, start, end} = region;
  vim.cursor = {...start};
  if (vim.isEmpty || (kind === 'character' && vim.offsetOf(start) === vim.offsetOf(end))) return;
  yank(vim, region, name, true);
  if (kind === 'block') return changeEach(vim, region, () => '');
  if (kind === 'character') return void vim.replace(start, end, '');
  vim.splice(start.line, end.line - start.line + 1, []);
  vim.cursor = vim.firstNonBlank(start.line);
}

/**
 * @param {Vim} vim
 * @param {Region} region
 * @param {string} name of the register, or ""
 * @returns {Steps<void>}
 */
export function* change(vim, region, name) {
  const {kind, start, end} = region;
  const insertion = new Insertion(vim);
  if (kind === 'line') {
    if (!vim.isEmpty) yank(vim, region, name, true);
    const first = vim.lines[start.line];
    const indent = vim.options.values.autoindent ? first.slice(0, indentOf(first)) : '';
    vim.cursor = {line: Math.min(start.line + 1, end.line), column: start.column}; // where u returns to
    vim.splice(start.line, end.line - start.line + 1, [indent]);
    vim.cursor = {line: start.line, column: indent.length};
    insertion.hasOnlyAutoindent = true;
  } else {
    remove(vim, region, name);
  }
  yield* kind === 'block' ? insertInBlock(vim, region, 'c') : insertion.run(1);
  if (kind !== 'block') vim.stepBack();
}

/**
 * What is typed in the first line of the block goes into the others too.
 * @param {Vim} vim
 * @param {Region} region
 * @param {string} command I, A or c
 * @returns {Steps<void>}
 */
export function* insertInBlock(vim, {start, end, left, right}, command) {
  const cell = command === 'A' ? right : left;
  const halves = vim.lines.slice(start.line, end.line + 1).map((text) => {
    const missing = cell === Infinity ? 0 : cell - vim.options.widthOf(text);
    if (missing > 0) return command === 'A' ? [text + ' '.repeat(missing), '', ''] : undefined;
    return cut(vim, text, cell, cell);
  });
  const [before, , after] = halves[0] ?? [vim.lines[start.line], '', ''];
  vim.cursor = {line: start.line, column: before.length};
  if (before + after !== vim.line) vim.splice(start.line, 1, [before]);
  const [insertion, lineCount] = [new Insertion(vim), vim.lines.length];
  yield* insertion.run(1);
  const text = vim.line.slice(before.length, vim.line.length - after.length);
  const isSimple =
    vim.lines.length === lineCount && vim.cursor.line === start.line && vim.line === before + text + after;
  vim.stepBack();
  if (!isSimple) vim.error = 'kubeloop: only the first line of the block has changed';
  if (!isSimple || !text) return;
  const lines = halves.map((half, index) => (half ? half[0] + text + half[2] : vim.lines[start.line + index]));
  vim.splice(start.line + 1, lines.length - 1, lines.slice(1));
  if (command !== 'c') vim.cursor = {...start};
}

/**
 * @param {Vim} vim
 * @param {Region} region
 * @param {number} levels to the right, or to the left if negative
 */
export function shift(vim, region, levels) {
  const {options} = vim;
  const isBlock = region.kind === 'block';
  const shifted = (/** @type {string} */ text, /** @type {string} */ before) => {
    if (isBlock ? !text && (levels < 0 || !before || options.widthOf(before) < region.left) : !text) return text;
    const [from, indent] = [options.widthOf(before), text.slice(0, indentOf(text))];
    const to = options.widthOf(before + indent) + levels * options.shiftWidth;
    return options.blanks(from, Math.max(from, to)) + text.slice(indent.length);
  };
  if (isBlock && !options.values.expandtab) throw notSimulated('shifting a block without expandtab');
  changeEach(
    vim,
    {...region, kind: isBlock ? 'block' : 'line', left: isBlock ? region.left : 0, right: Infinity},
    shifted,
  );
  if (!isBlock) vim.cursor = vim.firstNonBlank(region.start.line);
}

/**
 * @param {Vim} vim
 * @param {Region} region
 * @param {string} how u, U or ~
 */
export function changeCase(vim, region, how) {
  const upper = (/** @type {string} */ letter) => how === 'U' || (how === '~' && letter === letter.toLowerCase());
  changeEach(vim, region, (text) =>
    text.replace(/\p{L}/gu, (letter) => (upper(letter) ? letter.toUpperCase() : letter.toLowerCase())),
  );
}

/**
 * @param {Vim} vim
 * @param {number} first
 * @param {number} last
 * @param {boolean} keepsBlanks
 */
export function join(vim, first, last, keepsBlanks) {
  let [text, column, previous] = [vim.lines[first], 0, vim.lines[first]];
  for (const line of vim.lines.slice(first + 1, last + 1)) {
    const next = keepsBlanks ? line : line.slice(indentOf(line));
    column = text.length;
    if (!keepsBlanks && text && /^[^)]/.test(next) && !previous.endsWith('\t'))
      text += (previous.endsWith(' ') ? '' : ' ') + (/[.?!] ?$/.test(previous) ? ' ' : '');
    text += next;
    previous = next;
  }
  vim.splice(first, last - first + 1, [text]);
  vim.cursor = {line: first, column};
}

/**
 * @param {Vim} vim
 * @param {Register} register
 * @param {boolean} isAfter
 * @param {number} count
 */
export function put(vim, {kind, text, width}, isAfter, count) {
  const {line} = vim.cursor;
  const column = stepped(vim.line, vim.cursor.column, isAfter ? 1 : 0);
  if (kind === 'line') {
    vim.splice(line + Number(isAfter), 0, linesOf(repeated(text, count)));
    vim.cursor = vim.firstNonBlank(line + Number(isAfter));
  } else if (kind === 'character') {
    if (!text) return;
    const after = vim.replace({line, column}, {line, column}, repeated(text, count));
    vim.cursor = {line, column: after.line > line ? column : stepped(vim.line, after.column, -1)};
  } else {
    const cell = vim.options.widthOf(vim.line.slice(0, column));
    const lines = text.split('\n').map((piece, index) => {
      const [before, , after] = cut(vim, vim.lines[line + index] ?? '', cell, cell);
      const padding = ' '.repeat(cell - vim.options.widthOf(before));
      return before + padding + repeated(piece.padEnd(width), count - 1) + piece.padEnd(after ? width : 0) + after;
    });
    vim.splice(line, Math.min(lines.length, vim.lines.length - line), lines);
    vim.cursor = {line, column};
  }
}

/**
 * p and P in Visual mode.
 * @param {Vim} vim
 * @param {Region} region
 * @param {Register} register
 * @param {number} count
 * @param {boolean} keepsRegisters
 */
export function putOver(vim, region, register, count, keepsRegisters) {
  const {kind, start, end} = region;
  if (kind === 'block' || register.kind === 'block') throw notSimulated('putting over a selection with a block');
  if (!keepsRegisters) yank(vim, region, '', true);
  vim.cursor = {...start};
  if (kind === 'line') {
    const lines = linesOf(repeated(register.text + (register.kind === 'line' ? '' : '\n'), count));
    vim.splice(start.line, end.line - start.line + 1, lines);
    vim.cursor = vim.firstNonBlank(start.line);
    vim.marks.set('<', {line: start.line, column: 0}).set('>', {line: start.line + lines.length - 1, column: 0});
  } else {
    vim.replace(start, end, register.kind === 'line' ? '\n' : '');
    put(vim, register, register.kind === 'line', count);
  }
}

/**
 * Ctrl+A and Ctrl+X.
 * @param {Vim} vim
 * @param {number} amount
 */
export function addToNumber(vim, amount) {
  const {line, column} = vim.cursor;
  const numbers = [...vim.line.matchAll(/0x[\da-f]+|0b[01]+|-?\d+/gi)];
  const found = numbers.find((number) => number.index + number[0].length > column);
  if (!vim.line) return;
  if (!found) throw new VimError();
  if (!/^-?(0|[1-9]\d{0,14})$/.test(found[0])) throw notSimulated(`counting with a number like ${found[0]}`);
  const end = {line, column: found.index + found[0].length};
  vim.cursor = vim.replace({line, column: found.index}, end, String(Number(found[0]) + amount));
  vim.stepBack();
}
