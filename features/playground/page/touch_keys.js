// The keys that the keyboard of a tablet lacks. They go to the terminal or the editor, whichever has the focus.
import {h} from './parts.js';

/** @type {[string, string, number][]} the label, the key, and its keyCode, by which xterm.js knows it */
const KEYS = [
  ['Esc', 'Escape', 27],
  ['Tab', 'Tab', 9],
  ['←', 'ArrowLeft', 37],
  ['↓', 'ArrowDown', 40],
  ['↑', 'ArrowUp', 38],
  ['→', 'ArrowRight', 39],
];

/**
 * Ctrl applies to the next key that is typed in `area`.
 * @param {HTMLElement} area
 * @param {() => void} focus gives the terminal or the editor the focus
 */
export function touchKeys(area, focus) {
  const control = h('button.s-button', {'aria-pressed': 'false'}, 'Ctrl');
  const isHeld = () => control.ariaPressed === 'true';
  const press = (/** @type {string} */ key, /** @type {number} */ keyCode) => {
    const init = {key, keyCode, ctrlKey: isHeld(), bubbles: true, cancelable: true};
    control.ariaPressed = 'false';
    focus();
    for (const type of ['keydown', 'keyup']) document.activeElement?.dispatchEvent(new KeyboardEvent(type, init));
  };
  // Some keyboards on a screen name their letters only in the second kind of event.
  const addControl = (/** @type {KeyboardEvent | InputEvent} */ event) => {
    const letter = event instanceof KeyboardEvent ? event.key : (event.data ?? '');
    if (!isHeld() || !/^[a-z]$/i.test(letter)) return;
    event.preventDefault();
    event.stopPropagation();
    press(letter.toLowerCase(), letter.toUpperCase().charCodeAt(0));
  };
  area.addEventListener('keydown', addControl, true);
  area.addEventListener('beforeinput', addControl, true);
  control.onclick = () => {
    control.ariaPressed = String(!isHeld());
    focus();
  };
  const buttons = KEYS.map(([label, key, keyCode]) =>
    Object.assign(h('button.s-button', {title: key}, label), {onclick: () => press(key, keyCode)}),
  );
  const bar = h('div.p-keys', {'role': 'group', 'aria-label': 'Keys'}, control, buttons);
  bar.onmousedown = (event) => event.preventDefault(); // the keyboard stays open
  return bar;
}
