// What all parts of the page use: the message at the top, buttons, and base64.
/** @import {Attributes, Content} from '../../web/stage/page/view/elements.js' */
import {h} from '../../web/stage/page/view/elements.js';

export {button, download, h, morph} from '../../web/stage/page/view/elements.js';

/**
 * @param {string} text "" removes the message
 * @param {Content[]} buttons
 */
export function showMessage(text, ...buttons) {
  const dismiss = h('button.s-button', {'data-do': 'dismiss', 'aria-label': 'Close the message'}, '✕');
  document
    .querySelector('#message')
    ?.replaceChildren(...(text ? [h('p', null, h('span', null, text), ...buttons, dismiss)] : []));
}

/**
 * @param {string} href
 * @param {string} text
 * @param {Attributes} [attributes]
 */
export function linkButton(href, text, attributes) {
  return h('a.s-button', {href, ...attributes}, text);
}

/**
 * A radio button, whose value is the letter of the choice.
 * @param {string} name
 * @param {number} index
 * @param {Content} text
 * @param {boolean} checked
 */
export function choiceField(name, index, text, checked) {
  const value = String.fromCharCode('a'.charCodeAt(0) + index);
  return h('label.p-choice', null, h('input', {type: 'radio', name, value, checked}), h('span', null, text));
}

/**
 * In the browser's time zone.
 * @param {number | string} time milliseconds since 1970, or RFC 3339
 */
export function dateText(time) {
  return new Date(time).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'short'});
}

/** @param {Content[][]} table the first row has the headings */
export function textTable([headings, ...rows]) {
  const head = headings.map(String).map((text) => h('th', null, text[0] + text.slice(1).toLowerCase()));
  const cells = (/** @type {Content[]} */ row) => row.map((text) => h('td', null, text));
  const body = rows.map((row) => h('tr', null, cells(row)));
  return h('table.p-table.p-standing', null, h('thead', null, h('tr', null, head)), h('tbody', null, body));
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** @param {string} text */
export function fromBase64(text) {
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

/**
 * "1:05:09", or "5:09"
 * @param {number} milliseconds
 */
export function clockText(milliseconds) {
  return new Date(milliseconds)
    .toISOString()
    .slice(11, 19)
    .replace(/^(00:)?0?/, '');
}

/**
 * The value of a field of a form.
 * @param {HTMLElement} root
 * @param {string} name
 */
export function fieldValue(root, name) {
  const field = root.querySelector(`[name=${name}]`);
  return field instanceof HTMLInputElement || field instanceof HTMLSelectElement ? field.value : '';
}

/**
 * A whole number from a link or a form, or else a random one.
 * @param {string | null} text
 */
export function seedOf(text) {
  if (!text) return Math.floor(Math.random() * 10000);
  if (!/^\d{1,15}$/.test(text)) throw new Error('A seed is a whole number with at most 15 digits.');
  return Number(text);
}
