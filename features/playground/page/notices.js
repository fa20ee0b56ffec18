// Lines below the top bar that stay until they are closed. Unlike the message, several can be shown at once.
import {h, showMessage} from './parts.js';

/**
 * A button that needs no entry in the actions of a Place. An error becomes the page's message.
 * @param {string} text
 * @param {() => unknown} action
 */
export function actionButton(text, action) {
  const button = h('button.s-button', null, text);
  button.onclick = () => (async () => action())().catch((error) => showMessage(error.message));
  return button;
}

/**
 * Replaces the notice of the same name, and returns the new one.
 * @param {string} name
 * @param {string} text
 * @param {HTMLElement[]} buttons
 * @param {() => void} [closed]
 */
export function showNotice(name, text, buttons, closed) {
  const close = actionButton('✕', () => (notice.remove(), closed?.()));
  close.ariaLabel = 'Close the notice';
  /** @type {HTMLElement} */
  const notice = h('p.p-notice', {'role': 'status', 'data-notice': name}, h('span', null, text), buttons, close);
  document.querySelector(`[data-notice=${name}]`)?.remove();
  document.querySelector('#message')?.after(notice);
  return notice;
}
