// The editor that `vi` and `kubectl edit` open, and in which manifests and scenarios are written.
/** @import {EditRequest} from './types.js' */
import {indentWithTab} from '@codemirror/commands';
import {yaml} from '@codemirror/lang-yaml';
import {Compartment, Prec} from '@codemirror/state';
import {oneDark} from '@codemirror/theme-one-dark';
import {EditorView, keymap} from '@codemirror/view';
import {basicSetup} from 'codemirror';

import {EditorShell} from './editor_shell.js';
import {h, showMessage} from './parts.js';
import {changeNote, readNote} from './storage.js';
import {VimView} from './vim/view.js';

const MAX_TEXT = 1 << 20; // bytes
const TOO_LONG = 'The text may have at most 1 MiB.';

/**
 * @typedef {object} Editing
 * @property {string} title
 * @property {string} text
 * @property {boolean} [suggestsVim] unless the user has chosen
 * @property {string} saving the text of the button
 * @property {boolean} [staysOpen] when the text is saved
 * @property {import('@codemirror/state').Extension} [extension]
 * @property {EditRequest} [request] of the engine. Its text is the file's, and is updated when :w writes the file.
 * @property {(text: string) => void} [send] makes the event `edited`; the next request must go to answerEditor()
 * @property {(text: string) => void} [changed]
 * @property {(text: string | undefined) => void} done gets no text if there is nothing more to save
 */

// Brackets and quotes are not closed and lines not indented by themselves, so typed text is what the file gets.
const PLAIN_TYPING = Prec.highest([
  EditorView.inputHandler.of((view, from, to, insert) => {
    view.dispatch({changes: {from, to, insert}, selection: {anchor: from + insert.length}, userEvent: 'input.type'});
    return true;
  }),
]);

/** @type {WeakMap<HTMLElement, Editor>} */
const editors = new WeakMap();

/** @param {string} text */
function withLineFeeds(text) {
  return text.replace(/\r\n?/g, '\n').replace(/[^\n]$/, '$&\n');
}

class Editor {
  /**
   * @param {HTMLElement} root
   * @param {Editing} editing
   */
  constructor(root, editing) {
    const {title, text, request, send} = editing;
    this.root = root;
    this.editing = editing;
    this.shell = request && send && EditorShell.isOffered(request) ? new EditorShell(request, send) : undefined;
    this.lineBreak = /\r\n/.test(text) && !/(?<!\r)\n/.test(text) ? '\r\n' : '\n';
    /** @type {string | undefined} by :w, if no shell can write it; the file gets it when the editor closes */
    this.written = undefined;
    /** @type {VimView | undefined} */
    this.vimView = undefined;
    this.isOpen = true;
    this.keys = new Compartment();
    this.box = /** @type {HTMLInputElement} */ (h('input', {type: 'checkbox', name: 'vim'}));
    this.view = new EditorView({
      doc: text,
      extensions: [
        keymap.of([{key: 'Mod-s', run: () => (void this.save(), true)}]),
        this.keys.of([]),
        yaml(),
        oneDark,
        editing.extension ?? [],
        EditorView.contentAttributes.of({'aria-label': title, 'tabindex': '0'}),
        EditorView.updateListener.of((update) => update.docChanged && this.noteChange()),
      ],
    });
    this.told = this.text;
  }

  get text() {
    const text = this.vimView?.vim.text ?? withLineFeeds(this.view.state.doc.toString());
    return text.replaceAll('\n', this.lineBreak);
  }

  noteChange() {
    if (this.told !== this.text) this.editing.changed?.((this.told = this.text));
  }

  /** @param {boolean} isOn */
  useVim(isOn) {
    const {view, shell, editing} = this;
    const text = withLineFeeds(this.text);
    this.box.checked = isOn;
    if (this.vimView) this.vimView.isActive = false;
    this.vimView = undefined;
    if (isOn) {
      this.vimView = new VimView(view, text, withLineFeeds(this.written ?? editing.request?.text ?? editing.text), {
        path: editing.request?.name ?? editing.title,
        shell: shell && ((command) => shell.run(command)),
        write: (lines) => this.write(lines.replaceAll('\n', this.lineBreak)),
        quit: () => this.close(this.written),
      });
    }
    const plain = [keymap.of([indentWithTab]), PLAIN_TYPING, basicSetup];
    view.dispatch({effects: this.keys.reconfigure(this.vimView?.extension ?? plain)});
    this.vimView?.vim.feed('');
    if (!isOn && view.state.doc.length < text.length)
      view.dispatch({changes: {from: view.state.doc.length, insert: '\n'}});
    view.focus();
  }

  /** @param {string} text */
  async write(text) {
    if (new Blob([text]).size > MAX_TEXT) throw new Error(TOO_LONG);
    this.written = (await this.shell?.write(text)) ? undefined : text;
  }

  async save() {
    // The engine takes no text while a command is running.
    do await this.shell?.idle;
    while (this.shell?.resolve);
    if (new Blob([this.text]).size > MAX_TEXT) showMessage(TOO_LONG);
    else this.close(this.text);
  }

  /** @param {string | undefined} result */
  close(result) {
    // CodeMirror is still handling the key.
    queueMicrotask(() => {
      if (!this.isOpen) return;
      if (result === undefined || !this.editing.staysOpen) this.remove();
      this.written = undefined;
      this.editing.done(result);
    });
  }

  remove() {
    if (!this.isOpen) return;
    this.isOpen = false;
    if (this.vimView) this.vimView.isActive = false;
    this.view.destroy();
    if (editors.get(this.root) !== this) return;
    editors.delete(this.root);
    this.root.replaceChildren();
  }
}

/**
 * Fills `root`, and empties it when the editor is closed. Returns the function that closes it without a result.
 * @param {HTMLElement} root
 * @param {Editing} editing
 */
export function openEditor(root, editing) {
  const editor = new Editor(root, editing);
  const {box} = editor;
  editors.set(root, editor);
  box.onchange = () => {
    editor.useVim(box.checked);
    changeNote('vimKeys', () => box.checked).catch(() => {}); // the choice then lasts for this file
  };
  const save = h('button.s-button.p-main', null, editing.saving + ' (Ctrl+S)');
  const discard = h('button.s-button', null, 'Discard');
  save.onclick = () => editor.save();
  discard.onclick = () => editor.close(editor.written);
  const bar = h(
    'div.p-editor-bar',
    null,
    h('b', null, editing.title),
    h('label', null, box, ' Vim keys'),
    save,
    discard,
  );
  root.replaceChildren(bar, editor.view.dom);
  void readNote('vimKeys').then((isOn) => editor.isOpen && editor.useVim(isOn ?? editing.suggestsVim ?? false));
  return () => editor.remove();
}

/**
 * Returns true if the editor in `root` was waiting for a request, and has taken it. Any other opens a new editor.
 * @param {HTMLElement} root
 * @param {EditRequest} request
 */
export function answerEditor(root, request) {
  return editors.get(root)?.shell?.take(request) ?? false;
}
