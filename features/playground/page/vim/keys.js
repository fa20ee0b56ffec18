// Each key is one character, so that a macro is text. Keys that have no character get a private one.

export const ESC = '\x1b';
export const ENTER = '\r';
export const BACKSPACE = '\b';
export const [LEFT, RIGHT, UP, DOWN, HOME, END, DELETE, PAGE_UP, PAGE_DOWN] =
  '\ue000\ue001\ue002\ue003\ue004\ue005\ue006\ue007\ue008';
export const PASTE = '\ue009'; // before and after pasted text

/** by the names that the browser gives them */
export const NAMED_KEYS = new Map([
  ['Escape', ESC],
  ['Enter', ENTER],
  ['Backspace', BACKSPACE],
  ['Tab', '\t'],
  ['ArrowLeft', LEFT],
  ['ArrowRight', RIGHT],
  ['ArrowUp', UP],
  ['ArrowDown', DOWN],
  ['Home', HOME],
  ['End', END],
  ['Delete', DELETE],
  ['PageUp', PAGE_UP],
  ['PageDown', PAGE_DOWN],
]);

/** @param {string} letter */
export function control(letter) {
  return String.fromCharCode(letter.toUpperCase().charCodeAt(0) - 64);
}

/** @param {string} key */
export function isText(key) {
  return key === '\t' || (key >= ' ' && (key < LEFT || key > PASTE));
}

/** @param {string} keys */
export function nameOfKeys(keys) {
  const nameOf = (/** @type {string} */ key) =>
    [...NAMED_KEYS].find(([, named]) => named === key)?.[0] ??
    (key === PASTE ? 'pasting' : `Ctrl+${String.fromCharCode(key.charCodeAt(0) + 64)}`);
  return [...keys].map((key) => (isText(key) ? key : nameOf(key))).join('');
}
