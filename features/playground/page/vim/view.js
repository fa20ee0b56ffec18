// Shows Vim in CodeMirror, and gives it the keys. Only Vim changes the text.
/** @import {Extension} from '@codemirror/state' */
/** @import {Host} from './vim.js' */
import {Annotation, Compartment, EditorSelection, EditorState, Prec} from '@codemirror/state';
import * as cm from '@codemirror/view';

import {h} from '../parts.js';
import {BACKSPACE, ESC, NAMED_KEYS, PASTE, control} from './keys.js';
import {compilePattern} from './patterns.js';
import {Vim} from './vim.js';

const BY_VIM = Annotation.define();
const VISUAL_NAMES = {character: 'VISUAL', line: 'VISUAL LINE', block: 'VISUAL BLOCK'};
const CURSOR = {color: '#11151e !important', background: '#e6e9f0'};
const BLANK_CURSOR = {content: '" "', position: 'absolute', ...CURSOR};
const THEME = cm.EditorView.theme({
  '.cm-vim-panel': {display: 'flex', gap: '16px', padding: '2px 10px', fontFamily: 'var(--mono)', color: '#e6e9f0'},
  '.cm-vim-panel > :first-child': {flex: 1, maxHeight: '40vh', overflow: 'auto', whiteSpace: 'pre-wrap'},
  '.cm-vim-panel b, &.cm-focused .cm-vim-cursor, &.cm-focused .cm-vim-cursor *': CURSOR,
  '&.cm-focused .cm-vim-cursor-at-end::after, &.cm-focused .cm-vim-cursor-alone::before': BLANK_CURSOR,
  '&[data-mode=command] .cm-cursorLayer': {display: 'none'},
});

/**
 * Undefined for a key that the browser or the page handles.
 * @param {KeyboardEvent} event
 * @param {Vim} vim
 */
function keyOf({key, ctrlKey, altKey, metaKey, shiftKey, isComposing}, vim) {
  const isTyping = Boolean(vim.insertMode || vim.commandLine);
  if (metaKey || altKey || isComposing || (key === 'Tab' && (shiftKey || !isTyping))) return undefined;
  if (!ctrlKey) return NAMED_KEYS.get(key) ?? ([...key].length === 1 ? key : undefined);
  // These paste, copy and save.
  if (shiftKey || (key === 'v' && isTyping) || (key === 'c' && vim.visual) || key === 's') return undefined;
  return key === 'c' || key === '[' ? ESC : /^[a-z]$/.test(key) ? control(key) : NAMED_KEYS.get(key);
}

/** @param {Vim} vim */
function selectionOf(vim) {
  const cursor = vim.offsetOf(vim.cursor);
  if (!vim.visual) return EditorSelection.single(cursor);
  const {kind, start, end, left, right} = vim.selection;
  const [from, to] = [vim.offsetOf(start), vim.offsetOf(end)];
  if (kind === 'character') return EditorSelection.single(from, to);
  if (kind === 'line') return EditorSelection.single(from - start.column, to + vim.lines[end.line].length);
  let offset = from - start.column;
  return EditorSelection.create(
    vim.lines.slice(start.line, end.line + 1).map((text) => {
      const [anchor, head] = [left, right].map((cell) => offset + vim.options.columnAt(text, cell));
      offset += text.length + 1;
      return EditorSelection.range(anchor, head);
    }),
  );
}

/**
 * @param {string} old
 * @param {string} text
 */
function difference(old, text) {
  let [from, common] = [0, 0];
  const most = Math.min(old.length, text.length);
  while (from < most && old[from] === text[from]) ++from;
  while (common < most - from && old.at(-1 - common) === text.at(-1 - common)) ++common;
  return {from, to: old.length - common, insert: text.slice(from, text.length - common)};
}

/**
 * @param {Vim} vim
 * @returns {Extension}
 */
function matchesShown(vim) {
  const decoration = cm.Decoration.mark({class: 'cm-searchMatch'});
  try {
    const matches = new cm.MatchDecorator({regexp: compilePattern(vim.pattern, vim.options), decoration});
    return cm.EditorView.decorations.of((view) => matches.createDeco(view));
  } catch {
    return []; // the options have changed, and the next search says why the pattern does not fit them
  }
}

/**
 * What Vim's options and its mode ask for.
 * @param {Vim} vim
 * @returns {Extension}
 */
function appearanceOf(vim) {
  const {number, relativenumber, list, wrap, tabstop, hlsearch} = vim.options.values;
  const here = vim.cursor.line + 1;
  const formatNumber = (/** @type {number} */ line) =>
    String(!relativenumber || (number && line === here) ? line : Math.abs(line - here));
  return [
    EditorState.tabSize.of(tabstop),
    cm.EditorView.editorAttributes.of({'data-mode': vim.insertMode ? 'insert' : 'command'}),
    number || relativenumber ? cm.lineNumbers({formatNumber}) : [],
    list ? cm.highlightWhitespace() : [],
    wrap ? cm.EditorView.lineWrapping : [],
    hlsearch && vim.showsMatches ? matchesShown(vim) : [],
  ];
}

/** @param {Vim} vim */
function cursorOf(vim) {
  if (vim.insertMode || vim.commandLine) return cm.Decoration.none;
  const offset = vim.offsetOf(vim.cursor);
  const [character] = vim.line.slice(vim.cursor.column);
  const name = vim.line ? 'cm-vim-cursor-at-end' : 'cm-vim-cursor-alone';
  const atEnd = () => cm.Decoration.line({class: name}).range(offset - vim.line.length);
  return cm.Decoration.set(
    character ? cm.Decoration.mark({class: 'cm-vim-cursor'}).range(offset, offset + character.length) : atEnd(),
  );
}

export class VimView {
  /**
   * @param {cm.EditorView} view
   * @param {string} text
   * @param {string} fileText
   * @param {Pick<Host, 'path' | 'shell' | 'write' | 'quit'>} host
   */
  constructor(view, text, fileText, host) {
    this.view = view;
    this.isActive = true;
    this.appearance = new Compartment();
    this.status = h('span', {role: 'status'});
    this.place = h('span', null);
    this.vim = new Vim(text, fileText, {
      ...host,
      draw: () => this.draw(),
      pageLines: () => Math.max(2, Math.floor(view.scrollDOM.clientHeight / view.defaultLineHeight) - 2),
      scroll: (where) => {
        const y = where === 't' ? 'start' : where === 'b' ? 'end' : 'center';
        queueMicrotask(() => view.dispatch({effects: cm.EditorView.scrollIntoView(view.state.selection.main, {y})}));
      },
    });
    if (view.state.selection.main.head > 0) this.follow(view.state.selection.main);
  }

  // Call vim.feed() when the view has it.
  get extension() {
    const {vim} = this;
    const feed = (/** @type {string} */ keys) => (vim.feed(keys), true);
    return [
      THEME,
      cm.drawSelection(),
      cm.highlightActiveLine(),
      cm.highlightSpecialChars(),
      cm.showPanel.of(() => ({dom: h('div.cm-vim-panel', null, this.status, this.place)})),
      this.appearance.of([]),
      EditorState.allowMultipleSelections.of(true),
      EditorState.changeFilter.of((transaction) => transaction.annotation(BY_VIM) === true),
      cm.EditorView.updateListener.of(({transactions, state}) => {
        if (!transactions.some((transaction) => transaction.selection && !transaction.annotation(BY_VIM))) return;
        this.follow(state.selection.main);
        if (!this.view.composing) queueMicrotask(() => this.draw(false));
      }),
      Prec.highest([
        cm.EditorView.domEventHandlers({
          keydown: (event) => {
            const key = keyOf(event, vim);
            return key !== undefined && feed(key);
          },
          paste: ({clipboardData}) => {
            const text = clipboardData?.getData('text/plain') ?? '';
            return feed(PASTE + text.replace(/\r\n?/g, '\n').replaceAll(PASTE, '').replaceAll(ESC, '') + PASTE);
          },
          copy: () => void (vim.visual && setTimeout(() => this.isActive && feed(ESC))),
        }),
        // Dead keys, AltGr and keyboards on a screen give text instead of keys.
        cm.EditorView.inputHandler.of((view, from, to, text) => {
          const isTyping = vim.insertMode || (vim.commandLine && !text);
          return feed(BACKSPACE.repeat(isTyping ? [...view.state.sliceDoc(from, to)].length : 0) + text);
        }),
      ]),
    ];
  }

  /**
   * Takes over what the mouse has selected.
   * @param {{anchor: number, head: number}} range
   */
  follow({anchor, head}) {
    const {vim} = this;
    if (vim.isWaiting || vim.commandLine || (!vim.insertMode && vim.captured.length > 0)) return;
    const selects = anchor !== head && !vim.insertMode;
    vim.cursor = vim.positionAt(Math.min(head - Number(selects && head > anchor), vim.flat.length));
    vim.visual = selects ? {kind: 'character', anchor: vim.positionAt(anchor - Number(head < anchor))} : undefined;
    vim.wantedCell = undefined;
    vim.clampCursor(selects || Boolean(vim.insertMode));
  }

  /** @param {boolean} [afterKey] rather than after the mouse, whose selection stays as it is */
  draw(afterKey = true) {
    const {vim, view} = this;
    if (!this.isActive) return;
    const appearance = [appearanceOf(vim), cm.EditorView.decorations.of(cursorOf(vim))];
    view.dispatch({
      changes: difference(view.state.doc.toString(), vim.flat),
      selection: afterKey ? selectionOf(vim) : undefined,
      effects: [
        this.appearance.reconfigure(appearance),
        ...(afterKey ? [cm.EditorView.scrollIntoView(vim.offsetOf(vim.cursor))] : []),
      ],
      annotations: BY_VIM.of(true),
    });
    const mode = vim.insertMode || (vim.visual && VISUAL_NAMES[vim.visual.kind]);
    const [before, after] = vim.commandLine ?? [];
    if (after !== undefined) this.status.replaceChildren(String(before), h('b', null, after[0] ?? ' '), after.slice(1));
    else this.status.textContent = vim.isWaiting ? '…' : vim.message.trimEnd() || vim.error.trimEnd();
    const notes = [
      mode && `-- ${mode} --`,
      vim.recording && `recording @${vim.recording.name}`,
      vim.isModified && '[+]',
    ].filter(Boolean);
    this.place.textContent = [...notes, `${vim.cursor.line + 1},${vim.cursor.column + 1}`].join('\u2003');
  }
}
