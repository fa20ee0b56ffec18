// The line at the bottom, in which an ex command or a search is typed.
/** @import {Steps, Vim} from './vim.js' */
import {VimError, stepped} from './buffer.js';
import {BACKSPACE, DELETE, DOWN, END, ENTER, ESC, HOME, LEFT, PASTE, RIGHT, UP, control, isText} from './keys.js';

const MAX_HISTORY = 200; // lines

/**
 * Returns the line after Enter. Esc ends the whole command.
 * @param {Vim} vim
 * @param {string} prompt
 * @param {string} [given] its first text
 * @returns {Steps<string>}
 */
export function* readCommandLine(vim, prompt, given = '') {
  const history = vim.histories[prompt === ':' ? 0 : 1];
  let [before, after, typed, recalled] = [given, '', given, history.length];
  for (;;) {
    vim.commandLine = [prompt + before, after];
    const key = yield* vim.key();
    vim.commandLine = undefined;
    /** @type {string} */
    const whole = before + after;
    if (key === ENTER || key === '\n') {
      if (history.push(whole) > MAX_HISTORY) history.shift();
      return whole;
    }
    if (key === ESC || (key === BACKSPACE && !whole)) throw new VimError();
    if (key === UP || key === DOWN) {
      const fitting = [...history.keys(), history.length].filter((at) => (history[at] ?? typed).startsWith(typed));
      recalled =
        (key === UP ? fitting.findLast((at) => at < recalled) : fitting.find((at) => at > recalled)) ?? recalled;
      [before, after] = [history[recalled] ?? typed, ''];
      continue;
    }
    const previous = stepped(whole, before.length, -1);
    const next = stepped(whole, before.length, 1);
    const column = {[LEFT]: previous, [RIGHT]: next, [HOME]: 0, [END]: whole.length}[key];
    if (column !== undefined) [before, after] = [whole.slice(0, column), whole.slice(column)];
    else if (key === BACKSPACE) before = whole.slice(0, previous);
    else if (key === DELETE) after = whole.slice(next);
    else if (key === control('u')) before = '';
    else if (key === control('w')) before = before.replace(/(\w+|[^\w\s]+)?\s*$/, '');
    else if (key === PASTE) before += (yield* vim.pastedText()).replace(/\n$/, '').replaceAll('\n', ' ');
    else if (isText(key) && key !== '\t') before += key;
    else vim.refuseKey(key, 'on the command line');
    typed = before;
  }
}
