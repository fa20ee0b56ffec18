// The editor that `vi` and `kubectl edit` open, and in which manifests and scenarios are written.
import {indentWithTab} from '@codemirror/commands';
import {yaml} from '@codemirror/lang-yaml';
import {Compartment, Prec} from '@codemirror/state';
import {oneDark} from '@codemirror/theme-one-dark';
import {EditorView, keymap} from '@codemirror/view';
// @ts-expect-error: the package declares Vim only as a type
import {Vim, vim} from '@replit/codemirror-vim';
import {basicSetup} from 'codemirror';

import {h} from './parts.js';
import {changeNote, readNote} from './storage.js';

/**
 * @typedef {object} Editing
 * @property {string} title
 * @property {string} text
 * @property {string} saving the text of the button
 * @property {(text: string) => void} [changed]
 * @property {(text: string | undefined) => void} done gets no text if the changes are discarded
 */

// Brackets and quotes are not closed and lines not indented by themselves, so typed text is what the file gets.
const PLAIN_TYPING = Prec.highest([
  EditorView.inputHandler.of((view, from, to, insert) => {
    view.dispatch({changes: {from, to, insert}, selection: {anchor: from + insert.length}, userEvent: 'input.plain'});
    return true;
  }),
]);

/** @param {(text: string | undefined) => void} close @param {() => string} text */
function defineVimCommands(close, text) {
  /** @type {string | undefined} */
  let written;
  Vim.defineEx('write', 'w', () => void (written = text()));
  Vim.defineEx('quit', 'q', () => close(written));
  for (const name of ['wq', 'x']) Vim.defineEx(name, name, () => close(text()));
}

/**
 * Fills `root`, and empties it when the editor is closed. Returns the function that closes it without a result.
 * @param {HTMLElement} root
 * @param {Editing} editing
 */
export function openEditor(root, {title, text, saving, changed, done}) {
  const vimKeys = new Compartment();
  const remove = () => {
    view.destroy();
    root.replaceChildren();
  };
  const close = (/** @type {string | undefined} */ result) => {
    // Vim's command line still uses the editor until it returns.
    queueMicrotask(() => (remove(), done(result)));
    return true;
  };
  const current = () => view.state.doc.toString();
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
  defineVimCommands(close, current);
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
  discard.onclick = () => close(undefined);
  const bar = h('div.p-editor-bar', null, h('b', null, title), h('label', null, box, ' Vim keys'), save, discard);
  root.replaceChildren(bar, view.dom);
  void readNote('vimKeys').then((isOn) => view.dom.isConnected && useVim(isOn === true));
  return remove;
}
