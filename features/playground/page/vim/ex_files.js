// The ex commands that leave the editor: they write, read, quit, and run commands. Other files than the open one are
// reached through a shell, with the directory and the user of the `vi` that opened the editor.
/** @import {ExAction, ExCall} from './ex.js' */
/** @import {Steps, Vim} from './vim.js' */
import {VimError, linesOf, notSimulated, textOf} from './buffer.js';
import {runEx} from './ex.js';

const NOT_WRITTEN = 'E37: No write since last change (add ! to override)';

/** @param {string} text */
export function shellQuoted(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/**
 * @template T
 * @param {() => T | Promise<T>} work whose Error becomes a message
 * @returns {Steps<T>}
 */
function* waitFor(work) {
  const [outcome] = yield Promise.allSettled([(async () => work())()]);
  if (outcome.status === 'rejected') throw new VimError(outcome.reason.message);
  return outcome.value;
}

/**
 * @param {Vim} vim
 * @param {string} command
 */
function* run({host: {shell}}, command) {
  if (!shell) throw new VimError('kubeloop: this editor cannot reach other files or run commands');
  return yield* waitFor(() => shell(command));
}

/**
 * Splits the argument at a |, and returns the file's name as a word for the shell, or "".
 * @param {Vim} vim
 * @param {ExCall} call
 */
function fileWord(vim, call) {
  const [, name, next] = /^([^|]*?)\s*(?:\|(.*))?$/.exec(call.argument) ?? [];
  call.next = next ?? call.next;
  call.argument = name;
  if (/^\+|^~[^/]|%[:<]|[\s#$`*?[{"\\]/.test(name)) throw notSimulated(`a file name like ${name}`);
  const expanded = name.replaceAll('%', () => vim.host.path);
  return expanded.startsWith('~/') ? '~/' + shellQuoted(expanded.slice(2)) : name && shellQuoted(expanded);
}

/**
 * @param {Vim} vim
 * @param {string} command in which % is the open file
 * @param {string} [input]
 */
function commandWithInput(vim, command, input) {
  const expanded = command.replace(/\\?[%#!]/g, (sign) => {
    if (sign === '#' || sign === '!') throw notSimulated(`${sign} in a command (write \\${sign} for the character)`);
    return sign === '%' ? vim.host.path : sign[1];
  });
  if (!expanded.trim()) throw new VimError('E471: Argument required');
  return input === undefined ? expanded : `printf %s ${shellQuoted(input)} | {\n${expanded}\n}`;
}

/**
 * @param {Vim} vim
 * @param {string} command
 * @returns {Steps<void>}
 */
function* showOutput(vim, command) {
  const {code, output} = yield* run(vim, command);
  vim.message = output + (code === 0 ? '' : `\nshell returned ${code}`);
}

/**
 * @param {Vim} vim
 * @param {string} command
 * @returns {Steps<string[]>}
 */
function* outputLines(vim, command) {
  const {code, output} = yield* run(vim, command);
  // Vim would put the error into the text.
  if (code !== 0) throw new VimError(`${output}\nshell returned ${code}, so the text is unchanged`.trimStart());
  return linesOf(output);
}

/** @type {ExAction} */
export function* write(vim, call) {
  const {name, first, last, isForced} = call;
  const isWhole = first === 0 && last === vim.lastLine;
  const text = isWhole ? vim.text : textOf(vim.lines.slice(first, last + 1));
  if (name === 'write' && call.argument[0] === '!')
    return yield* showOutput(vim, commandWithInput(vim, call.argument.slice(1), text));
  const appends = call.argument.startsWith('>>');
  call.argument = call.argument.replace(/^>>\s*/, '');
  if (/^[>!]/.test(call.argument)) throw new VimError('E494: Use w or w>>');
  const file = fileWord(vim, call) || (appends ? shellQuoted(vim.host.path) : '');
  if (/^(write|wq|wqall)$/.test(name) || vim.isModified) {
    const found = file ? yield* run(vim, `realpath -m -- ${file}; [ -e ${file} ]`) : undefined;
    if (found && (appends || found.output !== vim.host.path + '\n')) {
      if (found.code === 0 && !appends && !isForced) throw new VimError('E13: File exists (add ! to override)');
      if (found.code !== 0 && appends && !isForced) throw new VimError("E212: Can't open file for writing");
      const {code, output} = yield* run(vim, `printf %s ${shellQuoted(text)} ${appends ? '>>' : '>'} ${file}`);
      if (code !== 0) throw new VimError(`E212: Can't open file for writing\n${output}`);
    } else {
      if (!isWhole && !isForced) throw new VimError('E140: Use ! to write partial buffer');
      yield* waitFor(() => vim.host.write(text));
      vim.fileText = text;
      if (isWhole) vim.noteWritten();
      else vim.written = null;
    }
    vim.message = `"${call.argument || vim.host.path}" ${linesOf(text).length}L ${appends ? 'appended' : 'written'}`;
  }
  if (!/^(write|wall|update)$/.test(name)) quit(vim, call);
}

/** @type {ExAction} */
export function quit(vim, {isForced}) {
  if (vim.isModified && !isForced) throw new VimError(NOT_WRITTEN);
  vim.hasQuit = true;
}

/** @type {ExAction} */
export function* editAgain(vim, {isForced, argument}) {
  if (argument && argument !== '%') throw notSimulated('opening another file (use a second terminal)');
  if (vim.isModified && !isForced) throw new VimError(NOT_WRITTEN);
  const file = shellQuoted(vim.host.path);
  if (vim.host.shell) vim.fileText = textOf(yield* outputLines(vim, `[ ! -e ${file} ] || cat -- ${file}`));
  vim.splice(0, vim.lines.length, linesOf(vim.fileText.replaceAll('\r\n', '\n')));
  vim.noteWritten();
  vim.cursor = vim.firstNonBlank(vim.cursor.line);
}

/** @type {ExAction} */
export function* readFile(vim, call) {
  const isCommand = call.argument[0] === '!';
  const command = isCommand
    ? commandWithInput(vim, call.argument.slice(1))
    : `cat -- ${fileWord(vim, call) || shellQuoted(vim.host.path)}`;
  const lines = yield* outputLines(vim, command);
  if (lines.length > 0) vim.splice(call.after, 0, lines);
  vim.cursor = vim.firstNonBlank(call.after + (isCommand ? lines.length - 1 : 0));
}

/** @type {ExAction} */
export function* runShell(vim, {first, last, addresses, argument}) {
  if (addresses === 0) return yield* showOutput(vim, commandWithInput(vim, argument));
  const input = vim.isEmpty ? '' : textOf(vim.lines.slice(first, last + 1));
  const lines = yield* outputLines(vim, commandWithInput(vim, argument, input));
  vim.splice(first, last - first + 1, lines);
  vim.cursor = vim.firstNonBlank(first);
}

/**
 * @param {Vim} vim
 * @returns {Steps<void>}
 */
export function* readVimrc(vim) {
  if (!vim.host.shell) return;
  const errors = [];
  for (const line of linesOf((yield* run(vim, 'cat ~/.vimrc 2> /dev/null')).output)) {
    yield* vim.attempt(runEx(vim, line));
    if (vim.error) errors.push(`~/.vimrc: ${vim.error}`);
    vim.error = '';
  }
  vim.error = errors.join('\n');
}
