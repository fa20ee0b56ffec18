// The editor that `vi` and `kubectl edit` open, and in which manifests and scenarios are written.
import {indentWithTab} from '@codemirror/commands';
import {yaml} from '@codemirror/lang-yaml';
import {Compartment, Prec} from '@codemirror/state';
import {oneDark} from '@codemirror/theme-one-dark';
import {EditorView, keymap} from '@codemirror/view';
// @ts-expect-error: the package declares Vim only as a type
import {Vim, vim} from '@replit/codemirror-vim';
import {basicSetup} from 'codemirror';

import {h, showMessage} from './parts.js';
import {changeNote, readNote} from './storage.js';

const MAX_TEXT = 1 << 20; // bytes

/**
 * @typedef {object} Editing
 * @property {string} title
 * @property {string} text
 * @property {boolean} [suggestsVim] unless the user has chosen
 * @property {string} saving the text of the button
 * @property {(text: string) => void} [changed]
 * @property {(text: string | undefined) => void} done gets no text if the changes are discarded
 */

// Brackets and quotes are not closed and lines not indented by themselves, so typed text is what the file gets.
const PLAIN_TYPING = Prec.highest([
  EditorView.inputHandler.of((view, from, to, insert) => {
    view.dispatch({changes: {from, to, insert}, selection: {anchor: from + insert.length}, userEvent: 'input.type'});
    return true;
  }),
]);

/**
 * @param {Record<'write' | 'quit' | 'writeAndQuit', () => unknown>} commands
 */
function defineVimCommands({write, quit, writeAndQuit}) {
  Vim.defineEx('write', 'w', write);
  Vim.defineEx('quit', 'q', quit);
  for (const name of ['wq', 'x']) Vim.defineEx(name, name, writeAndQuit);
  Vim.map('ZZ', ':wq<CR>', 'normal');
  Vim.map('ZQ', ':q<CR>', 'normal');
  Vim.defineEx('set', 'se', () =>
    showMessage('This editor has no :set. It indents with two spaces, and pastes text as it is.'),
  );
}

/**
 * Fills `root`, and empties it when the editor is closed. Returns the function that closes it without a result.
 * @param {HTMLElement} root
 * @param {Editing} editing
 */
export function openEditor(root, {title, text, suggestsVim = false, saving, changed, done}) {
  const vimKeys = new Compartment();
  const remove = () => {
    view.destroy();
    root.replaceChildren();
  };
  const close = (/** @type {string | undefined} */ result) => {
    if (new Blob([result ?? '']).size > MAX_TEXT) return (showMessage('The text may have at most 1 MiB.'), true);
    // Vim's command line still uses the editor until it returns.
    queueMicrotask(() => (remove(), done(result)));
    return true;
  };
  const current = () => view.state.doc.toString().replace(/[^\n]$/, '$&\n');
  /** @type {EditorView} */
  const view = new EditorView({
    doc: text,
    extensions: [
      vimKeys.of([]),
      keymap.of([{key: 'Mod-s', run: () => close(current())}, indentWithTab]),
      PLAIN_TYPING,
      basicSetup,
      yaml(),
      oneDark,
      EditorView.contentAttributes.of({'aria-label': title}),
      EditorView.updateListener.of((update) => update.docChanged && changed?.(current())),
    ],
  });
  /** @type {string | undefined} by :w; the file gets it when the editor closes */
  let written;
  defineVimCommands({
    write: () => (written = current()),
    quit: () => close(written),
    writeAndQuit: () => close(current()),
  });
  const box = /** @type {HTMLInputElement} */ (h('input', {type: 'checkbox', name: 'vim'}));
  const useVim = (/** @type {boolean} */ isOn) => {
    box.checked = isOn;
    view.dispatch({effects: vimKeys.reconfigure(isOn ? vim({status: true}) : [])});
    view.focus();
  };
  box.onchange = () => {
    useVim(box.checked);
    changeNote('vimKeys', () => box.checked).catch(() => {}); // the choice then lasts for this file
  };
  const [save, discard] = [
    h('button.s-button.p-main', null, saving + ' (Ctrl+S)'),
    h('button.s-button', null, 'Discard'),
  ];
  save.onclick = () => close(current());
  discard.onclick = () => close(written);
  const bar = h('div.p-editor-bar', null, h('b', null, title), h('label', null, box, ' Vim keys'), save, discard);
  root.replaceChildren(bar, view.dom);
  void readNote('vimKeys').then((isOn) => view.dom.isConnected && useVim(isOn ?? suggestsVim));
  return remove;
}
