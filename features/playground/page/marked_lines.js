// Marks lines in the editor.
import {StateEffect, StateField} from '@codemirror/state';
import {Decoration, EditorView} from '@codemirror/view';

/** @typedef {{line: number, text: string}} Mark */

/** @type {import('@codemirror/state').StateEffectType<import('@codemirror/view').DecorationSet>} */
const NEW_MARKS = StateEffect.define();
const MARKS = StateField.define({
  create: () => Decoration.none,
  update: (old, {changes, effects}) => effects.find((effect) => effect.is(NEW_MARKS))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * @param {import('@codemirror/state').Text} doc
 * @param {number} line
 */
function startOf(doc, line) {
  return doc.line(Math.min(Math.max(line, 1), doc.lines)).from;
}

/**
 * @param {import('@codemirror/state').Text} doc
 * @param {Mark[]} marks
 */
function decorationsOf(doc, marks) {
  const decorate = (/** @type {Mark} */ {line, text}) =>
    Decoration.line({line, attributes: {class: 'p-fault', title: text}}).range(startOf(doc, line));
  return Decoration.set(marks.filter(({line}) => line > 0).map(decorate), true);
}

/**
 * An extension of CodeMirror. The marks move with their lines.
 * @param {Mark[]} marks
 */
export function markedLines(marks) {
  return MARKS.init(({doc}) => decorationsOf(doc, marks));
}

/**
 * Replaces the marks.
 * @param {HTMLElement} root of an editor with markedLines()
 * @param {Mark[]} marks
 */
export function markLines(root, marks) {
  const view = EditorView.findFromDOM(root);
  view?.dispatch({effects: NEW_MARKS.of(decorationsOf(view.state.doc, marks))});
}

/**
 * Moves the cursor to a line. If that line was marked, the cursor goes to where the mark is now.
 * @param {HTMLElement} root of an editor with markedLines()
 * @param {number} line 0: the cursor stays
 */
export function goToLine(root, line) {
  const view = EditorView.findFromDOM(root);
  if (!view || !line) return;
  const mark = view.state.field(MARKS).iter();
  while (mark.value && mark.value.spec.line !== line) mark.next();
  const anchor = mark.value ? mark.from : startOf(view.state.doc, line);
  view.dispatch({selection: {anchor}, effects: EditorView.scrollIntoView(anchor, {y: 'center'})});
}
