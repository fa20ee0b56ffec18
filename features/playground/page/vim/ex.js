// Reads and runs ex commands. A command that does not use its range, its ! or its argument refuses them.
/** @import {Steps, Vim} from './vim.js' */
import {VimError, linesOf, notSimulated} from './buffer.js';
import {editAgain, quit, readFile, runShell, write} from './ex_files.js';
import {ESC} from './keys.js';
import {findMatch} from './motions.js';
import {join, lineRegion, remove, shift, yank} from './operators.js';
import {fillReplacement, matchesIn, splitAtDelimiter} from './patterns.js';

/**
 * @typedef {object} ExCall
 * @property {string} name in full
 * @property {number} first line, from 0
 * @property {number} last
 * @property {number} after how many lines come before the end of the range; 0 for the address 0
 * @property {number} addresses how many were given
 * @property {boolean} isForced
 * @property {string} argument
 * @property {string} next the commands after a |
 */
/** @typedef {(vim: Vim, call: ExCall) => void | Steps<void>} ExAction */

/**
 * Returns the line number from 1, or undefined if there is no address, and the rest of the text.
 * @param {Vim} vim
 * @param {string} text
 * @returns {[number | undefined, string]}
 */
function readAddress(vim, text) {
  const [whole, base] = /^\s*(\d+|[.$/?]|'.)?/.exec(text) ?? [''];
  let [line, rest] = [vim.cursor.line + 1, text.slice(whole.length)];
  if (base === '/' || base === '?') {
    const [pattern, after] = splitAtDelimiter(rest, base, true);
    vim.usePattern(pattern);
    vim.searchStep = base === '/' ? 1 : -1;
    line = findMatch(vim, {line: line - 1, column: base === '/' ? Infinity : 0}, vim.searchStep).line + 1;
    rest = after ?? '';
  } else if (base && base !== '.') {
    line = base === '$' ? vim.lines.length : base[0] === "'" ? vim.markNamed(base[1]).line + 1 : Number(base);
  }
  const offsets = /^(\s*([+-]\d*|\d+))*/.exec(rest)?.[0] ?? '';
  for (const offset of offsets.match(/[+-]\d*|\d+/g) ?? []) line += Number(/\d/.test(offset) ? offset : offset + '1');
  return [base || offsets ? line : undefined, rest.slice(offsets.length).trimStart()];
}

/**
 * @param {Vim} vim
 * @param {string} text
 * @returns {[number[], string]} no, one or two line numbers from 1, and the rest of the text
 */
function readRange(vim, text) {
  if (text[0] === '%') return [[1, vim.lines.length], text.slice(1).trimStart()];
  const [first, rest] = readAddress(vim, text);
  if (!/^[,;]/.test(rest)) return [first === undefined ? [] : [first], rest];
  if (rest[0] === ';' && first) vim.cursor = {...vim.cursor, line: vim.firstNonBlank(first - 1).line};
  const [last, after] = readAddress(vim, rest.slice(1));
  return [[first ?? vim.cursor.line + 1, last ?? vim.cursor.line + 1], after];
}

/**
 * Matches the whole argument.
 * @param {ExCall} call
 * @param {RegExp} form
 */
function argumentAs({name, argument}, form) {
  const found = form.exec(argument);
  if (!found) throw notSimulated(`:${name} with the argument ${argument}`);
  return found.slice(1);
}

/**
 * A count after a command means that many lines from the end of the range.
 * @param {Vim} vim
 * @param {ExCall} call
 * @param {string} count
 */
function countedLines(vim, {first, last}, count) {
  if (count && Number(count) === 0) throw new VimError('E939: Positive count required');
  return count ? [last, Math.min(last + Number(count) - 1, vim.lastLine)] : [first, last];
}

/** @type {ExAction} */
function deleteOrYank(vim, call) {
  const [register, count] = argumentAs(call, /^([a-zA-Z_]?)\s*(\d*)$/);
  const [first, last] = countedLines(vim, call, count);
  (call.name === 'delete' ? remove : yank)(vim, lineRegion(first, last, vim.firstNonBlank(first).column), register);
}

/** @type {ExAction} */
function putLines(vim, call) {
  const {kind, text} = vim.register(argumentAs(call, /^(\w?)$/)[0]);
  const lines = kind === 'line' ? linesOf(text) : text.split('\n');
  const at = call.isForced ? call.last : call.after;
  vim.splice(at, 0, lines);
  vim.cursor = vim.firstNonBlank(at + lines.length - 1);
}

/** @type {ExAction} */
function copyOrMove(vim, {name, first, last, argument}) {
  const [address, rest] = readAddress(vim, argument);
  if (rest) throw new VimError(`E488: Trailing characters: ${rest}`);
  if (address === undefined || address < 0 || address > vim.lines.length) throw new VimError('E16: Invalid range');
  const lines = vim.lines.slice(first, last + 1);
  const at = name === 'move' && address > last ? address - lines.length : address;
  if (name !== 'move') {
    vim.splice(at, 0, lines);
  } else if (address > first && address <= last) {
    throw new VimError('E134: Cannot move a range of lines into itself');
  } else if (at !== first) {
    const marks = [...vim.marks].filter(([mark, {line}]) => typeof mark === 'string' && line >= first && line <= last);
    const moved = marks.map(([mark, {line, column}]) => ({mark, line: line + at - first, column}));
    vim.splice(first, lines.length, []);
    vim.splice(at, 0, lines);
    for (const {mark, ...position} of moved) vim.marks.set(mark, position);
  }
  vim.cursor = vim.firstNonBlank(at + lines.length - 1);
}

/** @type {ExAction} */
function joinRange(vim, call) {
  const [count] = argumentAs(call, /^(\d*)$/);
  const [first, last] = countedLines(vim, call, count);
  const end = last === first && call.addresses + Number(Boolean(count)) < 2 ? last + 1 : last;
  vim.cursor.line = first;
  if (end === first || end > vim.lastLine) return;
  join(vim, first, end, call.isForced);
  vim.cursor = vim.firstNonBlank(first);
}

/** @type {ExAction} */
function shiftRange(vim, call) {
  const [more, count] = argumentAs(call, call.name === '>' ? /^(>*)\s*(\d*)$/ : /^(<*)\s*(\d*)$/);
  const [first, last] = countedLines(vim, call, count);
  shift(
    vim,
    lineRegion(first, last, vim.firstNonBlank(first).column),
    (more.length + 1) * (call.name === '>' ? 1 : -1),
  );
  vim.cursor = vim.firstNonBlank(last);
}

/**
 * Reads the pattern, the replacement and the flags of :s, and remembers them. Returns the count too.
 * @param {Vim} vim
 * @param {ExCall} call
 */
function readSubstitution(vim, call) {
  const [delimiter] = call.argument;
  let {pattern, replacement} = vim.lastSubstitution ?? {pattern: '', replacement: ''};
  let rest = call.argument;
  if (call.name === 'substitute' && /^[^\w\s|"\\]/.test(rest)) {
    const [searched, after] = splitAtDelimiter(rest.slice(1), delimiter, true);
    const [given, flags] = splitAtDelimiter(after ?? '', delimiter, false);
    const previous = replacement;
    replacement = given.replace(/\\.|~/g, (token) => (token === '~' ? previous : token));
    [pattern, rest] = [searched || vim.pattern, flags ?? ''];
  } else if (!vim.lastSubstitution) {
    throw new VimError('E35: No previous regular expression');
  }
  const found = /^(&?)([cegiIn]*)\s*(\d*)\s*(?:\|(.*))?$/.exec(rest);
  if (!found) throw new VimError(`E488: Trailing characters: ${rest}`);
  call.next = found[4] ?? '';
  vim.lastSubstitution = {pattern, replacement, flags: (found[1] ? vim.lastSubstitution?.flags : '') + found[2]};
  return {...vim.lastSubstitution, count: found[3]};
}

/**
 * Returns y, n, a, l or q.
 * @param {Vim} vim
 * @param {string} replacement
 * @returns {Steps<string>}
 */
function* confirm(vim, replacement) {
  for (;;) {
    vim.message = `replace with ${replacement} (y/n/a/q/l)?`;
    const key = yield* vim.key();
    if (/[ynalq]/.test(key) || key === ESC) return key === ESC ? 'q' : key;
  }
}

/** @type {ExAction} */
function* substitute(vim, call) {
  const {pattern, replacement, flags, count} = readSubstitution(vim, call);
  const compiled = vim.usePattern(pattern, /i/i.test(flags) ? /i[^I]*$/.test(flags) : undefined);
  const [first, last] = countedLines(vim, call, count);
  const linesAfter = vim.lastLine - last;
  let [answer, found] = [flags.includes('c') ? 'y' : 'a', 0];
  for (let line = first; line <= vim.lastLine - linesAfter && !/[lq]/.test(answer); ++line) {
    const matches = matchesIn(compiled, vim.lines[line]).slice(0, flags.split('g').length % 2 === 0 ? Infinity : 1);
    found += matches.length;
    if (flags.includes('n')) continue;
    let moved = 0; // how far the replacements have moved the rest of the line
    for (const {from, to, groups} of matches) {
      const text = fillReplacement(replacement, groups);
      vim.cursor = {line, column: answer === 'a' ? 0 : from + moved};
      if (answer !== 'a') answer = yield* confirm(vim, replacement);
      if (/[yal]/.test(answer)) {
        const end = vim.replace({line, column: from + moved}, {line, column: to + moved}, text);
        [line, moved] = [end.line, end.column - to];
        if (!flags.includes('c')) vim.cursor = vim.firstNonBlank(line);
      }
      if (/[lq]/.test(answer)) break;
    }
  }
  if (found === 0 && !flags.includes('e') && !vim.isInGlobal) throw new VimError(`E486: Pattern not found: ${pattern}`);
  if (flags.includes('n')) vim.message = `${found} ${found === 1 ? 'match' : 'matches'}`;
}

/** @type {ExAction} */
function* runOnMatches(vim, {name, first, last, isForced, argument}) {
  if (vim.isInGlobal) throw notSimulated(':global inside :global');
  if (!/^[^\w\s|"\\]/.test(argument)) throw new VimError('E148: Regular expression missing from :global');
  const [pattern, command] = splitAtDelimiter(argument.slice(1), argument[0], true);
  const compiled = vim.usePattern(pattern);
  const marks = [];
  for (let line = first; line <= last; ++line) {
    if (vim.lines[line].search(compiled) >= 0 === (name === 'vglobal' || isForced)) continue;
    marks.push(Symbol());
    vim.marks.set(marks[marks.length - 1], {line, column: 0});
  }
  if (marks.length === 0) vim.message = `Pattern not found: ${vim.pattern}`;
  vim.isInGlobal = true;
  try {
    for (const mark of marks) {
      const position = vim.marks.get(mark);
      if (!vim.marks.delete(mark) || !position) continue;
      vim.cursor = position;
      yield* runEx(vim, command || 'p');
    }
  } finally {
    vim.isInGlobal = false;
    for (const mark of marks) vim.marks.delete(mark);
  }
}

/** @type {ExAction} */
function* runNormal(vim, {first, last, addresses, argument}) {
  if (!argument) throw new VimError('E471: Argument required');
  for (let line = first; line <= last; ++line) {
    if (addresses > 0) vim.cursor = {line: Math.min(line, vim.lastLine), column: 0};
    yield* vim.runKeys(argument);
  }
}

/** @type {ExAction} */
function sort(vim, call) {
  const [flags] = argumentAs(call, /^([inu\s]*)$/);
  const folded = (/** @type {string} */ line) => (flags.includes('i') ? line.toLowerCase() : line);
  const keyOf = flags.includes('n') ? (/** @type {string} */ line) => Number(/-?\d+/.exec(line) ?? -Infinity) : folded;
  const lines = vim.lines.slice(call.first, call.last + 1);
  lines.sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
  if (call.isForced) lines.reverse();
  const kept = lines.filter((line, at) => !flags.includes('u') || at === 0 || folded(line) !== folded(lines[at - 1]));
  if (lines.length > 1) vim.splice(call.first, lines.length, kept);
  if (lines.length > 1) vim.cursor = vim.firstNonBlank(call.first);
}

/** @type {ExAction} */
function retab(vim, call) {
  const {options} = vim;
  const {tabstop, expandtab} = options.values;
  const [wanted] = argumentAs(call, /^(\d*)$/);
  const cell = vim.wantedCell ?? vim.cellOf(vim.cursor);
  if (Number(wanted) > 0) options.set(`tabstop=${wanted}`);
  for (let line = call.first; line <= call.last; ++line) {
    const text = vim.lines[line];
    const changed = text.replace(/[ \t]+/g, (blanks, at) => {
      const [from, to] = [at, at + blanks.length].map((column) => options.widthOf(text.slice(0, column), tabstop));
      const filled = options.blanks(from, to);
      return blanks.includes('\t') || (call.isForced && !expandtab && filled.length < blanks.length) ? filled : blanks;
    });
    if (changed !== text) vim.splice(line, 1, [changed]);
  }
  vim.cursor.column = options.columnAt(vim.line, cell);
}

/**
 * One option that is not simulated does not keep the others from being set.
 * @type {ExAction}
 */
function setOptions(vim, {argument}) {
  const words = argument.match(/\S+/g) ?? Object.keys(vim.options.values).map((name) => name + '?');
  const errors = [];
  for (const word of words) {
    try {
      vim.message += vim.options.set(word).replace(/^no/, '  no');
    } catch (error) {
      errors.push(/** @type {Error} */ (error).message);
    }
  }
  if (errors.length > 0) throw new VimError(errors.join('\n'));
}

/** @type {ExAction} */
function print(vim, {first, last}) {
  vim.message += (vim.message && '\n') + vim.lines.slice(first, last + 1).join('\n');
  vim.cursor = vim.firstNonBlank(last);
}

/**
 * The names, with the optional letters in brackets; what each takes; and its action. The first name that fits counts.
 * It may take a range (r, or % if that is all lines unless given), a !, and an argument (a, or | if that includes a |).
 * @type {[string, string, ExAction][]}
 */
const EX_COMMANDS = [
  ['w[rite]', '%!|', write],
  ['wq x[it] exi[t] up[date]', '%!a', write],
  ['wa[ll] wqa[ll] xa[ll]', '!', write],
  ['q[uit] qa[ll] quita[ll]', '!', quit],
  ['e[dit]', '!a', editAgain],
  ['r[ead]', 'r|', readFile],
  ['!', 'r|', runShell],
  ['d[elete] y[ank]', 'ra', deleteOrYank],
  ['pu[t]', 'r!a', putLines],
  ['co[py] t m[ove]', 'ra', copyOrMove],
  ['j[oin]', 'r!a', joinRange],
  ['> <', 'ra', shiftRange],
  ['s[ubstitute] &', 'r|', substitute],
  ['g[lobal]', '%!|', runOnMatches],
  ['v[global]', '%|', runOnMatches],
  ['norm[al]', 'r!|', runNormal],
  ['sor[t]', '%!a', sort],
  ['ret[ab]', '%!a', retab],
  ['se[t] setl[ocal]', 'a', setOptions],
  ['p[rint]', 'r', print],
  ['u[ndo] red[o]', '', (vim, {name}) => vim.undo(name === 'redo')],
  ['noh[lsearch]', '', (vim) => void (vim.showsMatches = false)],
  ['sy[ntax]', 'a', (vim, call) => void argumentAs(call, /^(on|enable)$/)],
];

/** @param {string} typed */
function findCommand(typed) {
  for (const [names, takes, action] of EX_COMMANDS) {
    for (const [least, optional = ''] of names.split(' ').map((name) => name.split(/[[\]]/))) {
      if (typed.startsWith(least) && (least + optional).startsWith(typed))
        return {name: least + optional, takes, action};
    }
  }
  return undefined;
}

/**
 * Returns the commands that follow it.
 * @param {Vim} vim
 * @param {string} text
 * @returns {Steps<string>}
 */
function* runOneCommand(vim, text) {
  const [range, rest] = readRange(vim, text);
  if (/^($|["|])/.test(rest)) {
    if (range.some((line) => line < 0)) throw new VimError('E16: Invalid range');
    if (range.length > 0) vim.marks.set("'", vim.cursor);
    if (range.length > 0) vim.cursor = vim.firstNonBlank(range[range.length - 1] - 1);
    return rest[0] === '|' ? rest.slice(1) : '';
  }
  const typed = /^([a-zA-Z]+|.)/.exec(rest)?.[0] ?? '';
  const command = findCommand(typed);
  if (!command) throw new VimError(`E492: Not an editor command, or not simulated: ${text}`);
  const {name, takes, action} = command;
  const isForced = rest[typed.length] === '!' && !/^(read|substitute)$/.test(name);
  let [argument, next] = [rest.slice(typed.length + Number(isForced)).trimStart(), ''];
  if (!takes.includes('|')) {
    [argument, next] = /^([^|"]*)(?:\|(.*))?/.exec(argument)?.slice(1) ?? [];
    argument = argument.trim();
  }
  if (isForced && !takes.includes('!')) throw new VimError('E477: No ! allowed');
  if (range.length > 0 && !/[r%]/.test(takes)) throw new VimError('E481: No range allowed');
  if (argument && !/[a|]/.test(takes)) throw new VimError(`E488: Trailing characters: ${argument}`);
  const usual = takes.includes('r') ? [vim.cursor.line + 1] : [1, vim.lines.length];
  const [from, to = from] = range.length > 0 ? range : usual;
  if (from > to) throw new VimError('E493: Backwards range given');
  if (from < 0 || to > vim.lines.length) throw new VimError('E16: Invalid range');
  const [first, last] = [Math.max(from - 1, 0), Math.max(to - 1, 0)];
  const call = {name, first, last, after: to, addresses: range.length, isForced, argument, next};
  yield* action(vim, call) ?? [];
  if (action !== setOptions && action !== write) vim.wantedCell = undefined;
  return call.next ?? '';
}

/**
 * @param {Vim} vim
 * @param {string} text one line
 * @returns {Steps<void>}
 */
export function* runEx(vim, text) {
  while (!vim.hasQuit && (text = text.replace(/^[\s:]+/, ''))) {
    text = yield* runOneCommand(vim, text);
    vim.clampCursor(false);
  }
}
