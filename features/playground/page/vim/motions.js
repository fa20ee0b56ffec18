// Where Vim's motions and text objects lead. They change no text.
/** @import {Position} from './buffer.js' */
/** @import {Steps, Vim} from './vim.js' */
import {VimError, indentOf, notSimulated, stepped} from './buffer.js';
import {readCommandLine} from './command_line.js';
import {BACKSPACE, DOWN, END, ENTER, HOME, LEFT, PAGE_DOWN, PAGE_UP, RIGHT, UP, control} from './keys.js';
import {WORD, compilePattern, matchesIn, splitAtDelimiter} from './patterns.js';

/**
 * @typedef {object} Target
 * @property {Position} to
 * @property {Position} [from] of a text object
 * @property {'exclusive' | 'inclusive' | 'line'} kind
 * @property {number} [cell] where j and k go from here, if not to the cursor's
 */
/** @typedef {{key: string, count: number, isCounted: boolean, operator: string}} Call */

const WORDS = new RegExp(`${WORD}+|(?:(?!${WORD})[^ \\t\\n])+|^$`, 'gmu');
const BIG_WORDS = /[^ \t\n]+|^$/gmu;
const BRACKETS = ['()b', '[]', '{}B', '<>'];
const JUMPS = /^(gg|[G%{}nN*#/?'`])$/;

/** @returns {never} */
export function beep() {
  throw new VimError();
}

/**
 * @param {Vim} vim
 * @param {number} lines down, or up if negative
 * @param {boolean} [keepsCell]
 * @returns {Target}
 */
function byLines(vim, lines, keepsCell = false) {
  const line = Math.max(0, Math.min(vim.cursor.line + lines, vim.lastLine));
  if (lines !== 0 && line === vim.cursor.line) beep();
  if (!keepsCell) return {to: vim.firstNonBlank(line), kind: 'line'};
  const cell = vim.wantedCell ?? vim.cellOf(vim.cursor);
  return {to: {line, column: vim.options.columnAt(vim.lines[line], cell)}, kind: 'line', cell};
}

/**
 * @param {Vim} vim
 * @param {number} count
 * @param {Call} call
 * @returns {Target}
 */
function byCharacters(vim, count, {operator}) {
  const {line, column} = vim.cursor;
  const last = stepped(vim.line, vim.line.length, operator || vim.visual ? 0 : -1);
  const to = {line, column: Math.min(stepped(vim.line, column, count), last)};
  if (to.column === column && !operator) beep();
  return {to, kind: 'exclusive'};
}

/**
 * Space and Backspace, which go on in the next line.
 * @param {Vim} vim
 * @param {number} count
 * @param {Call} call
 * @returns {Target}
 */
function acrossLines(vim, count, call) {
  if (call.operator || vim.visual) {
    if (vim.line[vim.cursor.column + count - Number(count > 0)] !== undefined) return byCharacters(vim, count, call);
    throw notSimulated('selecting across lines with Space or Backspace');
  }
  let {line, column} = vim.cursor;
  for (let left = Math.abs(count); left > 0; --left) {
    const next = stepped(vim.lines[line], column, Math.sign(count));
    if (next !== column && next < vim.lines[line].length) {
      column = next;
    } else if (vim.lines[line + Math.sign(count)] !== undefined) {
      line += Math.sign(count);
      column = count > 0 ? 0 : stepped(vim.lines[line], vim.lines[line].length, -1);
    }
  }
  return {to: {line, column}, kind: 'exclusive'};
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Target}
 */
function byWords(vim, {key, count, operator}) {
  const {flat} = vim;
  const offset = vim.offsetOf(vim.cursor);
  const words = [...flat.matchAll(/[A-Z]/.test(key) ? BIG_WORDS : WORDS)];
  const starts = words.map((word) => word.index);
  const endOf = (/** @type {RegExpExecArray} */ word) => word.index + stepped(word[0], word[0].length, -1);
  const last = {line: vim.lastLine, column: stepped(flat, flat.length, -1) - flat.lastIndexOf('\n') - 1};
  // With too few words, the cursor still goes as far as it can.
  const endMacroIf = (/** @type {boolean} */ areTooFew) => areTooFew && !operator && (vim.played = []);
  if (/^(b|ge)$/i.test(key)) {
    if (offset === 0) beep();
    const before = (key.length === 1 ? starts : words.map(endOf)).filter((at) => at < offset);
    endMacroIf(before.length + Number(before[0] !== 0) < count);
    return {to: vim.positionAt(before.at(-count) ?? 0), kind: key.length === 1 ? 'exclusive' : 'inclusive'};
  }
  // cw leaves the blanks after the word.
  const changesWord = operator === 'c' && /w/i.test(key) && /\S/.test(flat[offset] ?? '');
  if (/e/i.test(key) || changesWord) {
    const ends = words.filter((word) => word[0]).map(endOf);
    const end = ends.filter((at) => at > offset - Number(changesWord))[count - 1];
    endMacroIf(end === undefined);
    return {
      to: end === undefined ? {...last, column: Math.max(0, last.column)} : vim.positionAt(end),
      kind: 'inclusive',
    };
  }
  const after = [offset, ...starts.filter((at) => at > offset)];
  endMacroIf(after.length - Number(Number(after.at(-1)) >= flat.length - 1) < count);
  // An operator does not take the line break after its last word.
  const from = after[count - 1] ?? flat.length;
  const lineEnd = !operator ? flat.length : flat[from] === '\n' ? from + 1 : (flat + '\n').indexOf('\n', from);
  return {to: vim.positionAt(Math.min(after[count] ?? flat.length, lineEnd)), kind: 'exclusive'};
}

/**
 * f, F, t, T, and their repetitions.
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Steps<Target>}
 */
function* toCharacter(vim, {key, count}) {
  const isRepeated = key === ';' || key === ',';
  if (!isRepeated) vim.lastFind = [key, yield* vim.character()];
  const [command, character] = vim.lastFind ?? beep();
  const step = /[ft]/.test(command) === (key !== ',') ? 1 : -1;
  const isTill = /t/i.test(command);
  let column = vim.cursor.column + (isRepeated && isTill && count === 1 ? step : 0);
  while (count > 0) {
    column += step;
    if (vim.line[column] === undefined) beep();
    if (vim.line.startsWith(character, column)) --count;
  }
  const to = {line: vim.cursor.line, column: stepped(vim.line, column, isTill ? -step : 0)};
  return {to, kind: step > 0 ? 'inclusive' : 'exclusive'};
}

/**
 * The next match of the last pattern. The search wraps around.
 * @param {Vim} vim
 * @param {Position} from
 * @param {number} step 1 or -1
 * @returns {Position}
 */
export function findMatch(vim, from, step) {
  const pattern = vim.usePattern('');
  for (let passed = 0; passed <= vim.lines.length; ++passed) {
    const line = (from.line + step * passed + vim.lines.length) % vim.lines.length;
    const text = vim.lines[line];
    const onCharacter = (/** @type {number} */ column) => Math.min(column, step > 0 ? text.length - 1 : column);
    const columns = matchesIn(pattern, text)
      .map((match) => match.from)
      .filter((column) => passed > 0 || (onCharacter(column) - from.column) * step > 0);
    if (columns.length > 0) return {line, column: Number(columns.at(step > 0 ? 0 : -1))};
  }
  throw new VimError(`E486: Pattern not found: ${vim.pattern}`);
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Steps<Target>}
 */
function* search(vim, {key, count}) {
  let to = vim.cursor;
  vim.wantedCell = undefined;
  if (key === '/' || key === '?') {
    const [pattern, offset] = splitAtDelimiter(yield* readCommandLine(vim, key), key, true);
    if (offset) throw notSimulated(`an offset after a search (write a ${key} in a pattern as \\${key})`);
    vim.usePattern(pattern);
  } else if (key === '*' || key === '#') {
    const words = matchesIn(compilePattern('\\<.\\{-1,}\\>', vim.options), vim.line);
    const word = words.find((found) => found.to > to.column);
    if (!word) throw notSimulated(`${key} without a word at the cursor`);
    vim.usePattern(`\\<${word.groups[0]}\\>`);
    to = {line: to.line, column: word.from};
  }
  if (!/n/i.test(key)) vim.searchStep = key === '/' || key === '*' ? 1 : -1;
  for (; count > 0; --count) to = findMatch(vim, to, key === 'N' ? -vim.searchStep : vim.searchStep);
  return {to, kind: 'exclusive'};
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Target}
 */
function byParagraphs(vim, {key, count}) {
  const step = key === '}' ? 1 : -1;
  let {line} = vim.cursor;
  for (; count > 0; --count) {
    while (vim.lines[line] === '') line += step;
    while (vim.lines[line]) line += step;
    if (vim.lines[line] === undefined && count > 1) beep();
  }
  line = Math.max(0, Math.min(line, vim.lastLine));
  const text = vim.lines[line];
  if (step < 0 || !text) return {to: {line, column: 0}, kind: 'exclusive'};
  return {to: {line, column: stepped(text, text.length, -1)}, kind: 'inclusive'};
}

/**
 * The offset of the first bracket beyond `offset` that has no partner on the way.
 * @param {string} text
 * @param {number} offset
 * @param {string} pair
 * @param {number} step 1 for a closing bracket, -1 for an opening one
 */
function unmatched(text, offset, pair, step) {
  for (let [at, depth] = [offset + step, 0]; text[at]; at += step) {
    depth += text[at] === pair[0] ? step : text[at] === pair[1] ? -step : 0;
    if (depth < 0) return at;
  }
  return undefined;
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Target}
 */
function toPartner(vim, {count, isCounted}) {
  if (count > 100) beep();
  if (isCounted) return {to: vim.firstNonBlank(Math.ceil((count * vim.lines.length) / 100) - 1), kind: 'line'};
  const found = /[()[\]{}]/.exec(vim.line.slice(vim.cursor.column)) ?? beep();
  const pair = BRACKETS.find((both) => both.includes(found[0])) ?? '';
  const partner = unmatched(vim.flat, vim.offsetOf(vim.cursor) + found.index, pair, found[0] === pair[0] ? 1 : -1);
  return {to: vim.positionAt(partner ?? beep()), kind: 'inclusive'};
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Steps<Target>}
 */
function* toMark(vim, {key}) {
  vim.wantedCell = undefined;
  const mark = vim.markNamed(yield* vim.character());
  const column = Math.min(mark.column, vim.lines[mark.line].length);
  return key === '`' ? {to: {...mark, column}, kind: 'exclusive'} : {to: vim.firstNonBlank(mark.line), kind: 'line'};
}

/**
 * @param {Vim} vim
 * @param {number} column
 * @returns {Target}
 */
function inLine(vim, column) {
  return {to: {line: vim.cursor.line, column}, kind: 'exclusive'};
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Target}
 */
function toCell(vim, {count}) {
  const last = stepped(vim.line, vim.line.length, vim.visual ? 0 : -1);
  return {...inLine(vim, Math.min(vim.options.columnAt(vim.line, count - 1), last)), cell: count - 1};
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Target}
 */
function toLineEnd(vim, {count}) {
  const {line} = byLines(vim, count - 1).to;
  const text = vim.lines[line];
  return {to: {line, column: stepped(text, text.length, vim.visual ? 0 : -1)}, kind: 'inclusive', cell: Infinity};
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @param {number} pages
 */
function byPages(vim, {count, operator}, pages) {
  return operator ? beep() : byLines(vim, Math.round(count * pages * vim.host.pageLines()));
}

/** @type {[string[], (vim: Vim, call: Call) => Target | Steps<Target>][]} */
const MOTIONS = [
  [['h', LEFT], (vim, call) => byCharacters(vim, -call.count, call)],
  [['l', RIGHT], (vim, call) => byCharacters(vim, call.count, call)],
  [[BACKSPACE], (vim, call) => acrossLines(vim, -call.count, call)],
  [[' '], (vim, call) => acrossLines(vim, call.count, call)],
  [['j', DOWN, '\n'], (vim, {count}) => byLines(vim, count, true)],
  [['k', UP], (vim, {count}) => byLines(vim, -count, true)],
  [['+', ENTER], (vim, {count}) => byLines(vim, count)],
  [['-'], (vim, {count}) => byLines(vim, -count)],
  [['_'], (vim, {count}) => byLines(vim, count - 1)],
  [['gg'], (vim, {count}) => ({to: vim.firstNonBlank(count - 1), kind: 'line'})],
  [['G'], (vim, {count, isCounted}) => ({to: vim.firstNonBlank(isCounted ? count - 1 : Infinity), kind: 'line'})],
  [['0', HOME], (vim) => inLine(vim, 0)],
  [['^'], (vim) => inLine(vim, vim.firstNonBlank(vim.cursor.line).column)],
  [['|'], toCell],
  [['$', END], toLineEnd],
  [[...'wWbBeE', 'ge', 'gE'], byWords],
  [[...'fFtT;,'], toCharacter],
  [[...'/?nN*#'], search],
  [[...'{}'], byParagraphs],
  [['%'], toPartner],
  [[..."'`"], toMark],
  [[control('f'), PAGE_DOWN], (vim, call) => byPages(vim, call, 1)],
  [[control('b'), PAGE_UP], (vim, call) => byPages(vim, call, -1)],
  [[control('d')], (vim, call) => byPages(vim, call, 0.5)],
  [[control('u')], (vim, call) => byPages(vim, call, -0.5)],
];

/**
 * Reads the rest of the motion. Returns undefined if the key is none.
 * @param {Vim} vim
 * @param {Call} call
 * @returns {Steps<Target | undefined>}
 */
export function* findTarget(vim, call) {
  if (/^[ia]$/.test(call.key) && (call.operator || vim.visual)) return textObject(vim, call, yield* vim.character());
  const found = MOTIONS.find(([keys]) => keys.includes(call.key))?.[1](vim, call);
  const target = found && 'next' in found ? yield* found : found;
  if (JUMPS.test(call.key)) vim.marks.set("'", {...vim.cursor});
  return target;
}

/**
 * Of a row of pieces, which are blank or not in turn: the first and the last that iw, aw, ip or ap selects.
 * @param {boolean[]} areBlank
 * @param {number} first the piece at the cursor
 * @param {Call} call
 * @param {boolean} mayTakeFirst as the blanks before the object
 */
function selectPieces(areBlank, first, {key, count}, mayTakeFirst) {
  let last = first + count - 1;
  if (key === 'a') {
    for (last = first - 1; count > 0; --count) last += areBlank[last + 1] || areBlank[last + 2] ? 2 : 1;
    if (!areBlank[first] && !areBlank[last] && areBlank[first - 1] && (first > 1 || mayTakeFirst)) --first;
  }
  if (last >= areBlank.length) throw notSimulated('a text object that goes beyond the end');
  return [first, last];
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @param {string} object
 * @returns {Target}
 */
function textObject(vim, call, object) {
  const {line, column} = vim.cursor;
  vim.wantedCell = undefined;
  if (vim.visual && vim.offsetOf(vim.visual.anchor) !== vim.offsetOf(vim.cursor))
    throw notSimulated('extending a selection with a text object');
  if (object === 'p') {
    const isBlank = (/** @type {number} */ at) => !/[^ \t]/.test(vim.lines[at]);
    const starts = [...vim.lines.keys()].filter((at) => at === 0 || isBlank(at) !== isBlank(at - 1));
    const here = starts.findLastIndex((at) => at <= line);
    const [first, last] = selectPieces(starts.map(isBlank), here, call, true);
    const end = (starts[last + 1] ?? vim.lines.length) - 1;
    return {from: {line: starts[first], column: 0}, to: {line: end, column: 0}, kind: 'line'};
  }
  let from, to;
  if (/w/i.test(object)) {
    if (!vim.line) throw notSimulated(`${call.key}${object} in an empty line`);
    const pieces = [...vim.line.matchAll(new RegExp(`[ \\t]+|${(object === 'w' ? WORDS : BIG_WORDS).source}`, 'gu'))];
    const areBlank = pieces.map((piece) => !piece[0].trim());
    const here = pieces.findLastIndex((piece) => piece.index <= column);
    const [first, last] = selectPieces(areBlank, here, call, false);
    [from, to] = [pieces[first].index, pieces[last].index + pieces[last][0].length];
  } else if (/["'`]/.test(object) && !call.isCounted) {
    [from, to] = quoted(vim.line, column, object, call.key === 'a');
  } else {
    return bracketed(vim, call, object);
  }
  return {from: {line, column: from}, to: {line, column: to}, kind: 'exclusive'};
}

/**
 * @param {string} text
 * @param {number} column
 * @param {string} quote
 * @param {boolean} isOuter
 */
function quoted(text, column, quote, isOuter) {
  const quotes = [...text.matchAll(/\\.|["'`]/g)].filter((found) => found[0] === quote).map((found) => found.index);
  const before = quotes.findLastIndex((at) => at <= column);
  const first = quotes[before] === column ? before - (before % 2) : Math.max(before, 0);
  const [from, to] = [quotes[first], quotes[first + 1] ?? beep()];
  if (!isOuter) return [from + 1, to];
  const blanks = indentOf(text.slice(to + 1));
  return [blanks > 0 ? from : text.slice(0, from).trimEnd().length, to + 1 + blanks];
}

/**
 * @param {Vim} vim
 * @param {Call} call
 * @param {string} object
 * @returns {Target}
 */
function bracketed(vim, {key, isCounted}, object) {
  const pair = BRACKETS.find((names) => names.includes(object));
  if (!pair || isCounted) throw notSimulated(`the text object ${key}${object}${isCounted ? ' with a count' : ''}`);
  const {flat} = vim;
  const indent = pair[0] === '{' ? indentOf(vim.line) : 0;
  const offset = vim.offsetOf({line: vim.cursor.line, column: Math.max(vim.cursor.column, indent)});
  const around = flat[offset] === pair[0] ? offset : unmatched(flat, offset, pair, -1);
  const open = around ?? unmatched(flat, offset, pair[1] + pair[0], 1) ?? beep();
  const close = unmatched(flat, open, pair, 1) ?? beep();
  if (key === 'a') return {from: vim.positionAt(open), to: vim.positionAt(close), kind: 'inclusive'};
  const [from, to] = [vim.positionAt(open + (flat[open + 1] === '\n' ? 2 : 1)), vim.positionAt(close)];
  if (to.column <= indentOf(vim.lines[to.line])) to.column = 0;
  return {from, to, kind: 'exclusive'};
}
