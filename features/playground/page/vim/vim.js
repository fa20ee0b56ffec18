// The Vim of the playground: keys go in, and a text, a cursor and a message come out. It draws nothing. What it does
// not know, it refuses with a message. tests/playground/vim_test.py compares it with the real Vim.
/** @import {Position} from './buffer.js' */
/** @import {Command} from './normal.js' */
/** @import {Region} from './operators.js' */
import {TextBuffer, VimError, inOrder, notSimulated, repeated, stepped} from './buffer.js';
import {readVimrc} from './ex_files.js';
import {ESC, PASTE, isText, nameOfKeys} from './keys.js';
import {runNormalCommand} from './normal.js';
import {lineRegion} from './operators.js';
import {Options} from './options.js';
import {compilePattern} from './patterns.js';

const MAX_PLAYED_KEYS = 1 << 20; // for one typed key, so that a macro that calls itself ends

/**
 * A command is a generator. It yields to wait for a key, or for the promise that it yields.
 * @template T
 * @typedef {Generator<Promise<unknown> | undefined, T, any>} Steps
 */
/** @typedef {{kind: 'character' | 'line' | 'block', text: string, width: number}} Register */
/** @typedef {(command: string) => Promise<{code: number, output: string}>} Shell */
/**
 * @typedef {object} Host
 * @property {string} path of the file
 * @property {Shell} [shell] runs a bash command where vi was started
 * @property {(text: string) => void | Promise<void>} write writes the file, or throws an Error
 * @property {() => void} quit
 * @property {() => void} draw is called whenever Vim begins to wait
 * @property {() => number} pageLines
 * @property {(where: string) => void} scroll the cursor's line to z (the middle), t (the top) or b (the bottom)
 */

/** @type {Map<string, Register>} All editors share them, as Vim keeps them from one start to the next. */
export const REGISTERS = new Map();

export class Vim extends TextBuffer {
  /**
   * @param {string} text
   * @param {string} fileText differs from `text` if there are unsaved changes
   * @param {Host} host
   */
  constructor(text, fileText, host) {
    super(text);
    if (text !== fileText) this.written = null;
    this.cursor = this.firstNonBlank(0);
    this.fileText = fileText;
    this.host = host;
    this.options = new Options();
    this.registers = REGISTERS;
    this.message = '';
    this.error = ''; // unlike a message, it stays until the text changes or a colon is typed
    this.insertMode = '';
    /** @type {{kind: Region['kind'], anchor: Position} | undefined} */
    this.visual = undefined;
    /** @type {{kind: Region['kind'], isReversed: boolean, wantedCell?: number} | undefined} for gv */
    this.lastVisual = undefined;
    /** @type {[string, string] | undefined} before and after the cursor */
    this.commandLine = undefined;
    /** @type {string[][]} of ex commands, and of searches */
    this.histories = [[], []];
    /** @type {number | undefined} where j and k go, if not to the cursor's cell */
    this.wantedCell = undefined;
    this.pattern = '';
    this.searchStep = 1;
    this.showsMatches = false;
    /** @type {{pattern: string, replacement: string, flags: string} | undefined} */
    this.lastSubstitution = undefined;
    /** @type {[string, string] | undefined} the command and its character */
    this.lastFind = undefined;
    /** @type {(Command & {keys: string, selection?: Region}) | undefined} */
    this.lastChange = undefined;
    /** @type {Region | undefined} what the dot has selected */
    this.repeatedSelection = undefined;
    /** @type {{name: string, keys: string} | undefined} */
    this.recording = undefined;
    this.lastMacro = '';
    /** @type {string[]} the next one is last */
    this.typed = [];
    /** @type {string[]} of a macro, the dot or :normal, which come first; the next one is last */
    this.played = [];
    this.playedCount = 0;
    /** @type {string[]} the keys of the present command */
    this.captured = [];
    this.isInNormalCommand = false;
    this.isInGlobal = false;
    this.isWaiting = false;
    this.hasQuit = false;
    this.steps = this.run();
  }

  /** @param {string} keys */
  feed(keys) {
    this.typed = [...keys].reverse().concat(this.typed);
    if (!this.isWaiting) this.resume();
  }

  /** @param {unknown} [result] of the promise that a command has yielded */
  resume(result) {
    const promise = this.steps.next(result).value;
    this.isWaiting = promise !== undefined;
    promise?.then((value) => this.resume(value));
    if (!this.hasQuit) this.host.draw();
  }

  /** @returns {Steps<void>} */
  *run() {
    yield* this.attempt(readVimrc(this));
    while (!this.hasQuit) {
      if (this.played.length === 0) this.isChangeOpen = false;
      const {error, flat} = this;
      yield* this.attempt(runNormalCommand(this));
      if (this.error === error && this.flat !== flat) this.error = '';
    }
    this.host.quit();
  }

  /**
   * Shows an error as a message. It ends the macro that is playing.
   * @param {Steps<void>} steps
   * @returns {Steps<void>}
   */
  *attempt(steps) {
    try {
      yield* steps;
    } catch (error) {
      // A defect must not end the editor, which has the only copy of the text.
      if (!(error instanceof VimError)) console.error(error);
      this.error = (error instanceof VimError ? error.message : `kubeloop: ${error}`) || this.error;
      Object.assign(this, {played: [], insertMode: '', commandLine: undefined, repeatedSelection: undefined});
    }
    this.clampCursor(this.visual !== undefined);
  }

  /** @returns {Steps<string>} */
  *key() {
    if (this.played.length > 0 && ++this.playedCount > MAX_PLAYED_KEYS)
      throw new VimError('kubeloop: a command may repeat at most a million keys');
    let key = this.played.pop() ?? (this.isInNormalCommand ? ESC : undefined);
    while (key === undefined) {
      if (this.typed.length === 0) yield;
      key = this.typed.pop();
      if (key === undefined) continue;
      Object.assign(this, {message: '', playedCount: 0});
      if (key === ':') this.error = '';
      if (this.recording) this.recording.keys += key;
    }
    this.captured.push(key);
    return key;
  }

  /**
   * The argument of a command like f or r.
   * @param {string} [alsoAllowed]
   * @returns {Steps<string>}
   */
  *character(alsoAllowed) {
    const key = yield* this.key();
    if (key === PASTE) yield* this.pastedText();
    if (isText(key) || key === alsoAllowed) return key;
    throw key === ESC ? new VimError() : notSimulated(`${nameOfKeys(key)} after this command`);
  }

  /** @returns {Steps<string>} what follows the key PASTE */
  *pastedText() {
    let text = '';
    for (let key = yield* this.key(); key !== PASTE && key !== ESC; key = yield* this.key()) text += key;
    return text;
  }

  /**
   * @param {string} keys
   * @param {number} count
   * @param {string} [last] follows the repetitions
   */
  play(keys, count, last = '') {
    this.played = this.played.concat([...(repeated(keys, count) + last)].reverse());
  }

  /**
   * Runs keys as :normal does: an unfinished command gets Esc, and an error ends only these keys.
   * @param {string} keys
   * @returns {Steps<void>}
   */
  *runKeys(keys) {
    const {played, isInNormalCommand} = this;
    Object.assign(this, {played: [...keys].reverse(), isInNormalCommand: true, wantedCell: undefined});
    while (this.played.length > 0 && !this.hasQuit) yield* this.attempt(runNormalCommand(this));
    Object.assign(this, {played, isInNormalCommand});
  }

  /**
   * @param {string} key
   * @param {string} where
   */
  refuseKey(key, where) {
    this.error = notSimulated(`${nameOfKeys(key)} ${where}`).message;
  }

  stepBack() {
    this.cursor.column = stepped(this.line, this.cursor.column, -1);
  }

  /**
   * The cell in which the cursor stands there: the last one of a tab.
   * @param {Position} position
   */
  cellOf({line, column}) {
    const text = this.lines[line];
    return text[column] === '\t' ? this.options.widthOf(text.slice(0, column + 1)) - 1 : this.leftCell(line, column);
  }

  /**
   * @param {number} line
   * @param {number} column
   */
  leftCell(line, column) {
    return this.options.widthOf(this.lines[line].slice(0, column));
  }

  /** @returns {Region} */
  get selection() {
    const {kind, anchor} = this.visual ?? {kind: 'character', anchor: this.cursor};
    const [start, end] = inOrder(anchor, this.cursor);
    if (kind === 'line') return lineRegion(start.line, end.line, start.line === anchor.line ? 0 : start.column);
    const left = Math.min(this.leftCell(start.line, start.column), this.leftCell(end.line, end.column));
    const right = this.wantedCell === Infinity ? Infinity : Math.max(this.cellOf(start), this.cellOf(end)) + 1;
    if (kind === 'character')
      return {kind, start, end: this.positionAt(stepped(this.flat, this.offsetOf(end), 1)), left, right};
    return {
      kind,
      start: {line: start.line, column: this.options.columnAt(this.lines[start.line], left)},
      end,
      left,
      right,
    };
  }

  // Returns what was selected.
  endVisual() {
    const region = this.repeatedSelection ?? this.selection;
    if (this.visual && !this.repeatedSelection) {
      const {kind, anchor} = this.visual;
      inOrder(anchor, this.cursor).forEach((position, index) => this.marks.set('<>'[index], position));
      const isReversed = this.offsetOf(anchor) > this.offsetOf(this.cursor);
      this.lastVisual = {kind, isReversed, wantedCell: this.wantedCell === Infinity ? Infinity : undefined};
    }
    this.visual = undefined;
    this.wantedCell = undefined;
    return region;
  }

  /** @param {string} name */
  markNamed(name) {
    if (!/[a-zA-Z<>'`.]/.test(name)) throw notSimulated(`the mark ${name}`);
    const mark = this.marks.get(name === '`' ? "'" : name);
    if (!mark) throw new VimError('E20: Mark not set');
    if (mark.line > this.lastLine) throw new VimError('E19: Mark has invalid line number');
    return {...mark};
  }

  /**
   * Remembers the pattern for the next search.
   * @param {string} pattern "" is the last one
   * @param {boolean} [ignoresCase]
   */
  usePattern(pattern, ignoresCase) {
    if (!pattern && !this.pattern) throw new VimError('E35: No previous regular expression');
    const compiled = compilePattern(pattern || this.pattern, this.options, ignoresCase);
    this.pattern = pattern || this.pattern;
    this.showsMatches = true;
    return compiled;
  }

  /** @param {string} name "" is the unnamed one */
  register(name) {
    const register = this.registers.get(checkedRegister(name).toLowerCase());
    if (!register) throw new VimError(`E353: Nothing in register ${name || '"'}`);
    return register;
  }

  /**
   * @param {string} name
   * @param {Register} register
   * @param {boolean} isDeleted
   */
  setRegister(name, register, isDeleted) {
    const {registers} = this;
    name = checkedRegister(name);
    if (name === '_') return;
    const old = /[A-Z]/.test(name) && registers.get(name.toLowerCase());
    if (isDeleted && (register.kind === 'line' || register.text.includes('\n'))) {
      for (let number = 9; number > 0; --number) {
        const moved = number > 1 ? registers.get(String(number - 1)) : register;
        if (moved) registers.set(String(number), moved);
      }
    } else if (name === '"') {
      registers.set(isDeleted ? '-' : '0', register);
    }
    if (old && (old.kind === 'block' || register.kind === 'block'))
      throw notSimulated('appending a block to a register');
    if (old) {
      const kind = old.kind === 'line' ? 'line' : register.kind;
      const ended = (/** @type {Register} */ part) => part.text + (part.kind === kind ? '' : '\n');
      register = {kind, text: ended(old) + ended(register), width: 0};
    }
    registers.set(name.toLowerCase(), register).set('"', register);
  }
}

/** @param {string} name */
function checkedRegister(name) {
  if (!/^[\w"-]?$/.test(name)) throw notSimulated(`the register ${name}`);
  return name || '"';
}
