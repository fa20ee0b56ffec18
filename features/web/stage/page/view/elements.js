// Makes elements, and changes those on the page until they equal new ones. Elements are made from text and attributes
// only, never from markup, so nothing from the cluster can inject anything.
import {printable} from '../model/words.js';

const SVG_NAMES = ['svg', 'g', 'line', 'path', 'rect', 'circle', 'text'];

/** @typedef {Node | string | number | false | null | undefined} Piece */
/** @typedef {Piece | Piece[]} Content */
/** @typedef {Record<string, string | number | boolean | null | undefined | EventListener>} Attributes */

/**
 * h('p.s-note', {title: 'x', '--share': 0.5}, 'text', child). What is false, null or undefined is left out.
 * @param {string} selector the name, of HTML or from SVG_NAMES, and the classes
 * @param {Attributes | null} attributes those that begin with "--" are variables of the style. Functions, such as
 *   `onclick`, are listeners; morph() does not replace them
 * @param {Content[]} content
 */
export function h(selector, attributes, ...content) {
  const [name, ...classes] = selector.split('.');
  const namespace = SVG_NAMES.includes(name) ? 'http://www.w3.org/2000/svg' : 'http://www.w3.org/1999/xhtml';
  // Callers use only what both kinds of elements have.
  const element = /** @type {HTMLElement} */ (document.createElementNS(namespace, name));
  if (classes.length) element.setAttribute('class', classes.join(' '));
  if (name === 'button') element.setAttribute('type', 'button');
  for (const [key, value] of Object.entries(attributes ?? {})) {
    if (value === false || value === undefined || value === null) continue;
    if (typeof value === 'function') element.addEventListener(key.slice('on'.length), value);
    else if (key.startsWith('--')) element.style.setProperty(key, String(value));
    else element.setAttribute(key, value === true ? '' : String(value));
  }
  for (const piece of content.flat()) {
    if (piece || piece === 0) element.append(piece instanceof Node ? piece : printable(String(piece)));
  }
  return element;
}

/**
 * A button whose click the stage handles (actions.js).
 * @param {string} action
 * @param {string | number} argument
 * @param {string} text
 * @param {Attributes} [attributes]
 */
export function button(action, argument, text, attributes) {
  return h('button.s-button', {'data-do': action, 'data-with': argument, ...attributes}, text);
}

/**
 * The attributes of a button that opens an object in the panel.
 * @param {string} key
 * @returns {Attributes}
 */
export function selects(key) {
  return {'data-do': 'select', 'data-with': key, 'data-key': key};
}

/**
 * @param {string} title
 * @param {Content[]} content
 */
export function section(title, ...content) {
  return h('section.s-section', null, h('h3', null, title), ...content);
}

/**
 * @param {string} selector
 * @param {Content[]} items those that are false or undefined are left out
 */
export function list(selector, items) {
  const item = (/** @type {Content} */ content) => h('li', null, content);
  return h(selector, null, items.filter(Boolean).map(item));
}

/**
 * @param {string} name
 * @param {BlobPart} content
 */
export function download(name, content, type = 'application/octet-stream') {
  const address = URL.createObjectURL(new Blob([content], {type}));
  h('a', {href: address, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(address), 60e3);
}

/** @param {Node} node */
function isElement(node) {
  return node instanceof HTMLElement || node instanceof SVGElement;
}

/** @param {Node} node */
function keyOf(node) {
  return node.nodeName + (isElement(node) ? ' ' + (node.dataset.key ?? node.classList.value) : '');
}

/**
 * @param {HTMLElement | SVGElement} old
 * @param {HTMLElement | SVGElement} fresh
 */
function copyAttributes(old, fresh) {
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const {name, value} of fresh.attributes) {
    if (old.getAttribute(name) === value) continue;
    if (name === 'style')
      old.style.cssText = fresh.style.cssText; // the page's policy forbids the attribute
    else old.setAttribute(name, value);
  }
}

/**
 * Gives `old` the content of `fresh`. Elements that stay keep their focus, their scrolling and their animation; they
 * are known by data-key, or else by their class. One with data-own keeps its content.
 * @param {HTMLElement | SVGElement} old
 * @param {HTMLElement | SVGElement} fresh
 */
export function morph(old, fresh) {
  /** @type {Map<string, ChildNode[]>} */
  const unused = new Map();
  for (const node of [...old.childNodes].reverse())
    unused.get(keyOf(node))?.push(node) ?? unused.set(keyOf(node), [node]);
  const pairs = [...fresh.childNodes].map((node) => [unused.get(keyOf(node))?.pop() ?? node, node]);
  for (const node of [...unused.values()].flat()) node.remove();
  let next = old.firstChild;
  for (const [kept, node] of pairs) {
    if (kept === next) next = kept.nextSibling;
    else old.insertBefore(kept, next);
    if ((isElement(kept) && 'own' in kept.dataset) || kept.isEqualNode(node)) continue;
    if (isElement(kept) && isElement(node)) {
      copyAttributes(kept, node);
      morph(kept, node);
    } else {
      kept.nodeValue = node.nodeValue;
    }
  }
}
