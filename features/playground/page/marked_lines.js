// Marks lines in the editor.
import {StateField} from '@codemirror/state';
import {Decoration, EditorView} from '@codemirror/view';

const MARKS = StateField.define({
  create: () => Decoration.none,
  update: (old, {changes}) => old.map(changes),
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
 * An extension of CodeMirror. The marks move with their lines.
 * @param {{line: number, text: string}[]} marks
 */
export function markedLines(marks) {
  return MARKS.init(({doc}) =>
    Decoration.set(
      marks.map(({line, text}) =>
        Decoration.line({line, attributes: {class: 'p-fault', title: text}}).range(startOf(doc, line)),
      ),
      true,
    ),
  );
}

/**
 * Moves the cursor to a line. If that line was marked, the cursor goes to where the mark is now.
 * @param {HTMLElement} root of an editor with markedLines()
 * @param {number} line
 */
export function goToLine(root, line) {
  const view = EditorView.findFromDOM(root);
  if (!view) return;
  const mark = view.state.field(MARKS).iter();
  while (mark.value && mark.value.spec.line !== line) mark.next();
  const anchor = mark.value ? mark.from : startOf(view.state.doc, line);
  view.dispatch({selection: {anchor}, effects: EditorView.scrollIntoView(anchor, {y: 'center'})});
}
