// Reads and runs one command of Normal mode or Visual mode.
/** @import {Call, Target} from './motions.js' */
/** @import {Region} from './operators.js' */
/** @import {Steps, Vim} from './vim.js' */
import {VimError, inOrder, indentOf, notSimulated, stepped} from './buffer.js';
import {readCommandLine} from './command_line.js';
import {runEx} from './ex.js';
import {Insertion} from './insert.js';
import {DELETE, ENTER, ESC, PASTE, control, nameOfKeys} from './keys.js';
import {beep, findTarget} from './motions.js';
import * as operators from './operators.js';

/** @typedef {Call & {register: string}} Command */
/** @typedef {(vim: Vim, command: Command) => void | Steps<void>} Action */

const MAX_COUNT = 99999;
const OPERATOR = /^([dcy<>=!]|g[uU~qw?])$/;
/** @type {Record<string, Region['kind']>} Ctrl+Q stands in where Ctrl+V pastes */
const VISUAL_KINDS = {v: 'character', V: 'line', [control('v')]: 'block', [control('q')]: 'block'};
/** @type {Record<string, string>} */
const SHORTHANDS = {x: 'dl', [DELETE]: 'dl', X: 'dh', D: 'd$', C: 'c$', s: 'cl', S: 'c_', Y: 'y_'};
/** @type {Record<string, string>} */
const VISUAL_SHORTHANDS = {'x': 'd', [DELETE]: 'd', 's': 'c', 'u': 'gu', 'U': 'gU', '~': 'g~'};

/**
 * Reads a count and the keys that name a command. Only those keys are captured for the dot.
 * @param {Vim} vim
 * @param {Command} command
 * @returns {Steps<Command>}
 */
function* readCommand(vim, command) {
  const first = vim.captured.length;
  let [digits, key] = ['', yield* vim.key()];
  for (; /\d/.test(key) && (digits || key !== '0'); key = yield* vim.key()) digits += key;
  vim.captured.splice(first, digits.length);
  if (/[gzZ]/.test(key)) key += yield* vim.character();
  const count = command.count * Number(digits || 1);
  if (count > MAX_COUNT) throw new VimError(`kubeloop: a count may be at most ${MAX_COUNT}`);
  return {...command, key, count, isCounted: command.isCounted || digits !== ''};
}

/**
 * @param {Vim} vim
 * @param {Target} target
 * @param {string} operator
 * @returns {Region}
 */
function regionTo(vim, target, operator) {
  const [start, end] = inOrder(target.from ?? vim.cursor, target.to);
  const lines = () => operators.lineRegion(start.line, end.line, start.column);
  const startsInIndent = start.column <= indentOf(vim.lines[start.line]);
  if (target.kind === 'line') return lines();
  if (target.kind === 'inclusive') {
    end.column = stepped(vim.lines[end.line], end.column, 1);
  } else if (end.column === 0 && end.line > start.line) {
    end.column = vim.lines[--end.line].length;
    if (startsInIndent) return lines();
  }
  const endsLine = !vim.lines[end.line].slice(end.column).trim();
  if (operator === 'd' && end.line > start.line && startsInIndent && endsLine) return lines();
  return {kind: 'character', start, end, left: 0, right: 0};
}

/**
 * @param {Vim} vim
 * @param {Region} region
 * @param {Command} command
 * @param {number} levels of a shift
 * @returns {Steps<void>}
 */
function* operate(vim, region, {operator, register}, levels) {
  // They are read as operators so that their motion is not taken for a command.
  if (/[=!qw?]/.test(operator)) throw notSimulated(`the operator ${operator}`);
  if (operator === 'c') yield* operators.change(vim, region, register);
  else if (operator === 'd') operators.remove(vim, region, register);
  else if (operator === '>' || operator === '<') operators.shift(vim, region, operator === '>' ? levels : -levels);
  else if (operator !== 'y') operators.changeCase(vim, region, operator[1]);
  else {
    operators.yank(vim, region, register);
    vim.cursor = {...region.start};
  }
}

/**
 * @param {Vim} vim
 * @param {Command} command
 * @returns {Steps<Command>} with the counts of the operator and of the motion multiplied
 */
function* runOperator(vim, command) {
  const [operator, motion] = SHORTHANDS[command.key] ?? [command.key];
  const call = motion ? {...command, operator, key: motion} : yield* readCommand(vim, {...command, operator});
  if (call.key === ESC) beep();
  const isDoubled = call.key === operator || call.key === operator[1] || command.key === 'Y';
  const target = yield* findTarget(vim, isDoubled ? {...call, key: '_'} : call);
  if (!target) throw notSimulated(`the command ${operator}${nameOfKeys(call.key)}`);
  if (isDoubled && operator === 'y') target.from = {...vim.cursor};
  const region = regionTo(vim, target, operator);
  if (target.from && isDoubled) region.start = target.from;
  yield* operate(vim, region, call, 1);
  return {...call, key: command.key};
}

/** @type {Action} */
function* insert(vim, {key, count}) {
  const {line, column} = vim.cursor;
  const insertion = new Insertion(vim, key === 'R');
  if (key === 'o' || key === 'O') {
    const [text, at] = [vim.line, key === 'o' ? line + 1 : line];
    vim.splice(at, 0, ['']);
    vim.cursor = {line: at, column: 0};
    insertion.autoindent(text);
  } else {
    const columns = {a: stepped(vim.line, column, 1), A: vim.line.length, I: indentOf(vim.line), gI: 0};
    vim.cursor = {line, column: columns[/** @type {'a'} */ (key)] ?? column};
  }
  vim.wantedCell = undefined;
  yield* insertion.run(count, /o/i.test(key) ? ENTER : '');
  vim.stepBack();
}

/** @type {Action} */
function* paste(vim) {
  const text = yield* vim.pastedText();
  operators.put(vim, {kind: 'character', text, width: 0}, vim.cursor.column > 0, 1);
}

/** @type {Action} */
function* replaceCharacters(vim, {count}) {
  const character = yield* vim.character(ENTER);
  const {line, column} = vim.cursor;
  if (stepped(vim.line, column, count - 1) >= vim.line.length) beep();
  if (character === '\t') throw notSimulated('r with Tab');
  const end = {line, column: stepped(vim.line, column, count)};
  vim.cursor = vim.replace(vim.cursor, end, character === ENTER ? '' : character.repeat(count));
  if (character === ENTER) {
    const insertion = new Insertion(vim);
    insertion.breakLine();
    insertion.dropAutoindent();
  }
  vim.stepBack();
}

/** @type {Action} */
function switchCase(vim, {count}) {
  const end = {line: vim.cursor.line, column: stepped(vim.line || beep(), vim.cursor.column, count)};
  operators.changeCase(vim, {kind: 'character', start: vim.cursor, end, left: 0, right: 0}, '~');
  vim.cursor = end;
}

/**
 * @param {Vim} vim
 * @param {{key: string, count: number}} command
 */
function joinLines(vim, {key, count}) {
  const {line} = vim.cursor;
  if (line === vim.lastLine && count <= 2) beep();
  operators.join(vim, line, Math.min(line + Math.max(count - 1, 1), vim.lastLine), key === 'gJ');
}

/** @type {Action} */
function repeatChange(vim, command) {
  const {keys, selection, ...last} = vim.lastChange ?? beep();
  const {count, isCounted} = command.isCounted && !selection ? command : last;
  const register = command.register || last.register.replace(/[1-8]/, (digit) => String(Number(digit) + 1));
  vim.play((register && '"' + register) + (isCounted ? count : '') + keys, 1);
  if (!selection) return;
  const {kind, start, end, left, right} = selection;
  const line = Math.min(vim.cursor.line + end.line - start.line, vim.lastLine);
  const column = end.line > start.line ? end.column : vim.cursor.column + end.column - start.column;
  const cell = vim.cellOf(vim.cursor);
  const until = {line, column: Math.min(column, vim.lines[line].length)};
  vim.visual = {kind, anchor: {...vim.cursor}};
  vim.repeatedSelection = {kind, start: {...vim.cursor}, end: until, left: cell, right: cell + right - left};
  if (kind === 'line') vim.repeatedSelection.left = 0;
}

/** @type {Action} */
function* enterExCommand(vim, {count, isCounted}) {
  const range = vim.visual ? "'<,'>" : !isCounted ? '' : count > 1 ? `.,.+${count - 1}` : '.';
  const line = yield* readCommandLine(vim, ':', range);
  if (vim.visual) vim.cursor = vim.endVisual().start;
  vim.registers.set(':', {kind: 'character', text: `:${line}\r`, width: 0});
  yield* runEx(vim, line);
}

/** @type {Action} */
function* record(vim) {
  if (vim.recording) {
    vim.registers.set(vim.recording.name, {kind: 'character', text: vim.recording.keys.slice(0, -1), width: 0});
    vim.recording = undefined;
    return;
  }
  const name = yield* vim.character();
  if (!/[a-z\d]/.test(name)) throw notSimulated(`the command q${name}`);
  vim.recording = {name, keys: ''};
}

/** @type {Action} */
function* playMacro(vim, {count}) {
  const name = yield* vim.character();
  if (name !== '@') vim.lastMacro = name;
  if (!vim.lastMacro) throw new VimError('E748: No previously used register');
  vim.play((vim.lastMacro === ':' ? (vim.registers.get(':') ?? beep()) : vim.register(vim.lastMacro)).text, count);
}

/** @type {Action} */
function* setMark(vim) {
  const name = yield* vim.character();
  if (!/[a-zA-Z]/.test(name)) throw notSimulated(`the mark ${name}`);
  vim.marks.set(name, {...vim.cursor});
}

/** @type {Action} */
function select(vim, {key, isCounted}) {
  if (isCounted && key !== 'gv') throw notSimulated(`a count before ${nameOfKeys(key)}`);
  if (key === 'gv') {
    const {kind, isReversed, wantedCell} = vim.lastVisual ?? beep();
    const end = vim.marks.get('>') ?? beep();
    const ends = [vim.markNamed('<'), {...end, line: Math.min(end.line, vim.lastLine)}];
    const [anchor, cursor] = isReversed ? ends.reverse() : ends;
    Object.assign(vim, {visual: {kind, anchor}, cursor, wantedCell});
  } else if (vim.visual?.kind === VISUAL_KINDS[key]) {
    vim.endVisual();
  } else {
    vim.visual = {kind: VISUAL_KINDS[key], anchor: vim.visual?.anchor ?? {...vim.cursor}};
  }
}

/** @type {Action} */
function undo(vim, {key, count}) {
  for (; count > 0; --count) vim.undo(key !== 'u');
}

/** @type {[string[], Action][]} in Normal mode; the dot repeats them */
const CHANGES = [
  [[...'iaIAoOR', 'gI'], insert],
  [[PASTE], paste],
  [['r'], replaceCharacters],
  [['~'], switchCase],
  [['J', 'gJ'], joinLines],
  [['p', 'P'], (vim, {key, count, register}) => operators.put(vim, vim.register(register), key === 'p', count)],
  [[control('a')], (vim, {count}) => operators.addToNumber(vim, count)],
  [[control('x')], (vim, {count}) => operators.addToNumber(vim, -count)],
];
/** @type {[string[], Action][]} */
const IN_NORMAL_MODE = [
  [['.'], repeatChange],
  [['u', control('r')], undo],
  [['&'], (vim) => runEx(vim, '&')],
  [['ZZ'], (vim) => runEx(vim, 'x')],
  [['ZQ'], (vim) => runEx(vim, 'q!')],
];
/** @type {[string[], Action][]} all but the first leave the column for j and k as it is */
const IN_BOTH_MODES = [
  [[':'], enterExCommand],
  [[ESC], (vim) => void (vim.visual && vim.endVisual())],
  [[...Object.keys(VISUAL_KINDS), 'gv'], select],
  [['q'], record],
  [['@'], playMacro],
  [['m'], setMark],
  [['zz', 'zt', 'zb'], (vim, {key}) => vim.host.scroll(key[1])],
  [[control('l')], () => {}],
];

/**
 * Runs a command on the selection. Returns the selection if the dot can repeat the command.
 * @param {Vim} vim
 * @param {Command} command
 * @returns {Steps<Region | undefined>}
 */
function* runOnSelection(vim, command) {
  const {count, register} = command;
  const key = VISUAL_SHORTHANDS[command.key] ?? command.key;
  if (vim.visual && (key === 'o' || (key === 'O' && vim.visual.kind !== 'block'))) {
    [vim.cursor, vim.visual.anchor] = [vim.visual.anchor, vim.cursor];
    return undefined;
  }
  const isBlock = vim.visual?.kind === 'block';
  if (!OPERATOR.test(key) && !/^(gJ|[JrpPDCXYSRIA])$/.test(key) && key !== PASTE)
    throw notSimulated(`${nameOfKeys(key)} in Visual mode`);
  const character = key === 'r' ? yield* vim.character() : '';
  const region = vim.endVisual();
  const {start, end} = region;
  const lastLine = vim.repeatedSelection ? end.line : vim.markNamed('>').line;
  const lines = operators.lineRegion(
    start.line,
    lastLine,
    key === 'Y' && region.kind === 'character' ? 0 : start.column,
  );
  if (OPERATOR.test(key)) {
    yield* operate(vim, /[<>]/.test(key) && !isBlock ? lines : region, {...command, operator: key}, count);
  } else if (/[DCXYSR]/.test(key)) {
    const part = !isBlock || /[SR]/.test(key) ? lines : /[DC]/.test(key) ? {...region, right: Infinity} : region;
    yield* operate(vim, part, {...command, operator: key === 'Y' ? 'y' : /[DX]/.test(key) ? 'd' : 'c'}, 1);
  } else if (key === 'r') {
    operators.changeEach(vim, region, (inside) => character.repeat([...inside].length));
  } else if (/J/.test(key)) {
    vim.cursor = start;
    joinLines(vim, {key, count: lastLine - start.line + 1});
  } else if (/[IA]/.test(key)) {
    if (!isBlock || count > 1) throw notSimulated(`${key} with a count, or in a selection that is no block,`);
    yield* operators.insertInBlock(vim, region, key);
  } else {
    const text = key === PASTE ? yield* vim.pastedText() : undefined;
    const content = text === undefined ? vim.register(register) : {kind: region.kind, text, width: 0};
    operators.putOver(vim, region, content, count, key === 'P');
    vim.lastChange = undefined;
    return undefined;
  }
  return /y/i.test(key) ? undefined : region;
}

/**
 * @param {Vim} vim
 * @param {Target} target
 */
function moveTo(vim, {from, to, kind, cell}) {
  vim.cursor = to;
  vim.wantedCell = cell;
  if (!from) return;
  vim.visual = {kind: kind === 'line' ? 'line' : 'character', anchor: from};
  if (kind === 'exclusive') vim.cursor = vim.positionAt(stepped(vim.flat, vim.offsetOf(to), -1));
}

/**
 * @param {Vim} vim
 * @returns {Steps<void>}
 */
export function* runNormalCommand(vim) {
  vim.captured = [];
  let command = yield* readCommand(vim, {key: '', count: 1, isCounted: false, operator: '', register: ''});
  while (command.key === '"') {
    const register = yield* vim.character();
    vim.captured = [];
    command = yield* readCommand(vim, {...command, register});
  }
  const {key} = command;
  const target = yield* findTarget(vim, command);
  if (target) return moveTo(vim, target);
  const actionIn = (/** @type {[string[], Action][]} */ table) => table.find(([keys]) => keys.includes(key))?.[1];
  const shared = actionIn(IN_BOTH_MODES);
  if (shared) return yield* shared(vim, command) ?? [];
  /** @type {Region | undefined} */
  let selection;
  let isChange;
  if (vim.visual) {
    const repeated = vim.repeatedSelection && vim.lastChange?.selection; // it may have been cut off at the end
    selection = yield* runOnSelection(vim, command);
    selection &&= repeated ?? selection;
    vim.repeatedSelection = undefined;
    isChange = selection !== undefined;
  } else if (OPERATOR.test(key) || key in SHORTHANDS) {
    command = yield* runOperator(vim, command);
    isChange = command.operator !== 'y';
  } else {
    const action = actionIn(CHANGES) ?? actionIn(IN_NORMAL_MODE);
    if (!action) throw notSimulated(`the command ${nameOfKeys(key)}`);
    const {cursor} = vim;
    yield* action(vim, command) ?? [];
    if (vim.cursor === cursor && !vim.line) return; // nothing has happened
    isChange = action === actionIn(CHANGES);
  }
  vim.wantedCell = undefined;
  if (!isChange) return;
  // After an arrow key in Insert mode, only what followed it is repeated.
  const isWhole = vim.captured[0] === key[0];
  vim.lastChange = {
    ...command,
    isCounted: isWhole && command.isCounted,
    keys: vim.captured.join(''),
    selection: isWhole ? selection : undefined,
  };
}
